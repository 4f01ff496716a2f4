package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.PrunePlan;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Pruning: which messages and runs are deleted, and which are retained. */
public interface RetentionContract extends StoreUnderTest {
    /**
     * Stores a message accepted in the first second, and its run. A newer message follows, because a store may retain the newest
     * for its position.
     */
    private void ended(RunState state, @Nullable Instant at) {
        var message = message("old", "x", 1);
        var run = run("r-old", 2, message, RunState.RUNNING, null);
        record(2, 1, new ShardEvent.Accepted(message, List.of(run)));
        record(2, 2, new ShardEvent.Moved(run.with(state, at, null, null, null)));
        record(2, 3, new ShardEvent.Accepted(message("new", "x", 2), List.of()));
    }

    private boolean isGone(Instant before) {
        got(store().prune(before));
        var gone = got(store().message("old")).isEmpty();
        assertThat(got(store().run("r-old")).isEmpty()).isEqualTo(gone);
        return gone;
    }

    @Test
    default void aMessageIsKeptForAsLongAsItsRunHasNotEndedLongAgo() {
        ended(RunState.COMPLETED, at(500));
        assertThat(isGone(at(500))).isFalse();
        assertThat(isGone(at(501))).isTrue();
        record(2, 4, new ShardEvent.Accepted(message("old", "x", 600), List.of()));
        assertThat(got(store().message("old"))).isPresent();
    }

    @Test
    default void anOpenRunKeepsItsMessageForEver() {
        ended(RunState.SLEEPING, null);
        assertThat(isGone(at(1_000_000))).isFalse();
    }

    @Test
    default void aFailedRunStaysUntilSomebodyCouldLookAtIt() {
        ended(RunState.FAILED, at(500));
        assertThat(isGone(at(501))).isFalse();
        assertThat(isGone(at(501).plus(Retention.FAILED))).isTrue();
    }

    @Test
    default void aFailedRunThatWasDismissedGoesWithTheOthers() {
        ended(RunState.FAILED, at(500));
        var run = got(store().run("r-old")).orElseThrow().run();
        record(2, 4, new ShardEvent.Moved(run.ended(RunState.CANCELLED, at(700), null, null)));
        assertThat(isGone(at(700))).isFalse();
        assertThat(isGone(at(701))).isTrue();
    }

    @Test
    default void aRunWithoutAnEndTimeCountsFromItsStart() {
        ended(RunState.COMPLETED, null);
        assertThat(isGone(at(1))).isFalse();
        assertThat(isGone(at(2))).isTrue();
    }

    @Test
    default void aMessageThatWaitsForItsRunsIsKept() {
        write(StoreFixtures.created("x", "{'id':'x'}", 1, new Stored.Caused(message("caused", "x", 1), true)));
        int shard = Ids.shard("x", StoreFixtures.SHARDS);
        record(shard, 1, new ShardEvent.Accepted(message("new", "x", 600), List.of()));
        assertThat(got(store().prune(at(500)))).isZero();
        record(shard, 2, new ShardEvent.Dispatched("/events", "caused", List.of()));
        assertThat(got(store().prune(at(500)))).isEqualTo(1);
    }

    @Test
    default void pruningGoesOnBehindMoreThanABatchOfMessagesThatStay() {
        var events = IntStream.range(0, 530).mapToObj(i -> {
            var message = message("m-" + i, "x", i);
            var runs = List.of(run("r-" + i, 2, message, i < 510 ? RunState.WAITING : RunState.COMPLETED, null));
            return new ShardEvent.Accepted(message, runs);
        });
        record(2, 1, events.toArray(ShardEvent[]::new));
        assertThat(got(store().prune(at(521)))).isEqualTo(10);
    }

    @Test
    default void aHeldTypeStaysFromItsTimeOnWhileOthersGoAndFollowsWhenTheHoldEnds() {
        var events = IntStream.range(0, 620)
                .mapToObj(i -> new ShardEvent.Accepted(
                        message("m-" + i, i < 600 ? "Thing.paid" : "Thing.seen", "x", Json.object(), i), List.of()));
        record(2, 1, events.toArray(ShardEvent[]::new));
        var isBlind = new AtomicBoolean();
        var plan = new PrunePlan() {
            @Override
            public Instant before() {
                return at(610);
            }

            @Override
            public Map<String, Instant> held() {
                return Map.of("Thing.paid", at(5));
            }

            @Override
            public <M> CompletionStage<List<M>> approve(Map<M, Old> candidates) {
                var others = new LinkedHashMap<>(candidates);
                others.values().remove(new Old("Thing.seen", Message.EVENTS, "m-600", at(600)));
                return PrunePlan.super.approve(others);
            }

            @Override
            public CompletionStage<Instant> approveAll() {
                isBlind.set(true);
                return CompletableFuture.completedStage(at(5));
            }
        };
        assertThat(got(store().prune(plan))).isEqualTo(isBlind.get() ? 5 : 5 + 9);
        assertThat(got(store().prune(plan))).isZero();
        assertThat(got(store().arrived("Thing.paid", Map.of(), at(0), 1))
                        .getFirst()
                        .id())
                .isEqualTo("m-5");
        assertThat(got(store().prune(at(610)))).isEqualTo(isBlind.get() ? 605 : 595 + 1);
    }
}
