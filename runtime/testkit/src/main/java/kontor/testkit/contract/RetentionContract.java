package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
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
}
