package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.RowFailure;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunState;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ShardOperationsTest {
    static final class Shop implements Business {
        final Rule greet = on($.Item.seen, seen -> {}).serial();
    }

    private final ShardHarness harness = ShardHarness.of(Warehouse.model(Shop.class), 1);

    private void refused(String detail) {
        var refused = harness.effects(Effect.Operated.class).getFirst().refused();
        assertThat(Objects.requireNonNull(refused).code()).isEqualTo("KON-1410");
        assertThat(refused).hasMessageContaining(detail);
        assertThat(harness.events(ShardEvent.class)).isEmpty();
    }

    private String greet(String message) {
        return harness.run("Shop.greet", message);
    }

    private String greeting() {
        harness.submit(ShardHarness.seen("m1", "i1"));
        return greet("m1");
    }

    // --- operating

    @Test
    void anExecutingRunIsCancelledAtItsNextRecord() {
        var run = greeting();

        harness.operate(run, Operation.CANCEL);
        assertThat(harness.effects(Effect.RequestCancel.class)).containsExactly(new Effect.RequestCancel(run));
        assertThat(harness.state(run)).isEqualTo(RunState.RUNNING);

        harness.records(run, ShardHarness.step(0, "call"));
        assertThat(harness.events(ShardEvent.Stepped.class)).hasSize(1);
        assertThat(harness.state(run)).isEqualTo(RunState.CANCELLED);
        assertThat(harness.effects(Effect.Abandon.class)).hasSize(1);
        assertThat(harness.effects(Effect.Recorded.class)).isEmpty();
    }

    @Test
    void aRunThatWaitsForItsTurnIsCancelledAtOnce() {
        harness.submit(ShardHarness.seen("m1", "i1"), ShardHarness.seen("m2", "i1"));

        harness.operate(greet("m2"), Operation.CANCEL);
        assertThat(harness.state(greet("m2"))).isEqualTo(RunState.CANCELLED);

        harness.returns(greet("m1"));
        assertThat(harness.started()).doesNotContain(greet("m2"));
    }

    @ParameterizedTest
    @EnumSource(Operation.class)
    void nothingCanBeDoneToARunThatCompleted(Operation operation) {
        var run = greeting();
        harness.returns(run);

        harness.operate(run, operation);

        refused("the run is completed");
    }

    @Test
    void anExecutingRunCanNeitherBeRetriedNorWoken() {
        var run = greeting();

        harness.operate(run, Operation.RETRY);
        refused("only a failed, refused, retrying or blocked run can be retried");
        harness.operate(run, Operation.WAKE);
        refused("only a sleeping or retrying run, or one that waits with a timeout, can be woken");
    }

    private String waiting(@Nullable Instant until) {
        var run = greeting();
        harness.suspends(
                run,
                ShardHarness.step(0, "next"),
                new Suspension.Next(0, "Item.seen", Map.of(), ShardHarness.AT, until));
        assertThat(harness.state(run)).isEqualTo(RunState.WAITING);
        return run;
    }

    @Test
    void aRunThatWaitsWithATimeoutIsWokenAsIfItHadPassed() {
        var run = waiting(ShardHarness.AT.plusSeconds(60));

        harness.operate(run, Operation.WAKE);

        assertThat(harness.state(run)).isEqualTo(RunState.RUNNING);
        assertThat(harness.events(ShardEvent.AwaitingOver.class)).hasSize(1);
        assertThat(harness.started()).last().isEqualTo(run);
    }

    @Test
    void aRunThatWaitsWithoutATimeoutIsNotWoken() {
        var run = waiting(null);

        harness.operate(run, Operation.WAKE);

        refused("the run is waiting");
    }

    @Test
    void aFailedRunCanBeRetriedWithAllItsAttempts() {
        var run = greeting();
        harness.ends(run, new End.Stopped("KON-2500", "no"));

        harness.operate(run, Operation.RETRY);

        assertThat(harness.state(run)).isEqualTo(RunState.RUNNING);
        assertThat(harness.record(run).attempts()).isEqualTo(1);
        assertThat(harness.started()).last().isEqualTo(run);
    }

    @Test
    void aRunThatWasReadBeforeItWaitedIsReadAgainSoThatItsWaitEndsWithIt() {
        var run = greeting();
        var read = harness.stored(run);
        harness.suspends(
                run,
                ShardHarness.step(0, "next"),
                new Suspension.Next(0, "Item.moved", java.util.Map.of(), ShardHarness.AT, null));

        harness.tell(new ShardCommand.Operate(read, Operation.CANCEL, "waiter"));
        assertThat(harness.effects(Effect.Load.class)).containsExactly(new Effect.Load(run));
        harness.loaded(run);

        assertThat(harness.state(run)).isEqualTo(RunState.CANCELLED);
        assertThat(harness.events(ShardEvent.AwaitingOver.class)).containsExactly(new ShardEvent.AwaitingOver(run, 0));
    }

    // --- each

    @Test
    void anEachHandsOutPagesWithinItsLimitAndAnswersWhenAllAreDone() {
        var parent = greeting();
        harness.suspends(parent, ShardHarness.step(0, "each"), new Suspension.Each(0, "Item", Json.object()));
        assertThat(harness.effects(Effect.ReadPage.class)).hasSize(1);

        harness.tell(new ShardCommand.PageRead(harness.stored(parent), 0, List.of("a", "b")));
        assertThat(harness.effects(Effect.ReadPage.class)).hasSize(1);
        harness.tell(new ShardCommand.PageRead(harness.stored(parent), 0, List.of("c", "d")));
        assertThat(harness.effects(Effect.ReadPage.class))
                .as("two pages are under way")
                .isEmpty();

        harness.returns(greet("a"));
        assertThat(harness.effects(Effect.ReadPage.class)).isEmpty();
        harness.ends(greet("b"), new End.Stopped("KON-2500", "no"));
        var read = harness.effects(Effect.ReadPage.class).getFirst();
        assertThat(read.state().after()).isEqualTo("d");
        harness.tell(new ShardCommand.PageRead(harness.stored(parent), 0, List.of()));
        harness.returns(greet("c"));
        assertThat(harness.events(ShardEvent.Answered.class)).isEmpty();

        harness.returns(greet("d"));
        var failures = Json.of(List.of(new RowFailure("b", greet("b"), "KON-2500")));
        var result = new Outcome.Done(
                Json.object().put("completed", 3L).put("failed", 1L).set("failures", failures));
        assertThat(harness.events(ShardEvent.Answered.class))
                .containsExactly(new ShardEvent.Answered(parent, 0, result, harness.now));
        assertThat(harness.effects(Effect.Load.class)).containsExactly(new Effect.Load(parent));
    }
}
