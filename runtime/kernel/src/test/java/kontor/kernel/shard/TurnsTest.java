package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunState;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

/** Which runs execute at the same time, how often they are retried, and how they are cancelled. */
class TurnsTest {
    static final class Shop implements Business {
        final Rule serial =
                on($.Item.seen, seen -> {}).retry(new Retry(4, Duration.ofSeconds(10), Duration.ofSeconds(30)));
    }

    static final class Parallel implements Business {
        final Rule parallel = on($.Item.seen, seen -> {}).parallel();
    }

    static final class Two implements Business {
        final Rule one = on($.Item.seen, seen -> {});
        final Rule other = on($.Item.seen, seen -> {});
    }

    private static final End DONE = new End.Returned(Json.of(null));
    private static final End THREW = new End.Threw("KON-5001", "oh");

    private final ShardFixture fixture = new ShardFixture(Warehouse.model(Shop.class), 0);

    private String run(int index) {
        return fixture.runIds().get(index);
    }

    @Test
    void runsOfOneRuleAndSubjectTakeTurns() {
        fixture.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i1"), ShardFixture.seen("m3", "i1"));
        assertThat(fixture.started()).containsExactly("m1");

        fixture.finish(run(0), DONE);
        assertThat(fixture.started()).containsExactly("m2");
        fixture.finish(run(1), DONE);
        assertThat(fixture.started()).containsExactly("m3");
    }

    @Test
    void runsOfOtherSubjectsDoNotWait() {
        fixture.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i2"));

        assertThat(fixture.started()).containsExactly("m1", "m2");
    }

    @Test
    void runsOfOtherRulesDoNotWait() {
        var two = new ShardFixture(Warehouse.model(Two.class), 0);
        two.submit(ShardFixture.seen("m1", "i1"));

        assertThat(two.effects(Effect.Start.class)
                        .map(start -> start.ticket().run().rule()))
                .containsExactlyInAnyOrder("Two.one", "Two.other");
    }

    @Test
    void parallelRunsDoNotWait() {
        var parallel = new ShardFixture(Warehouse.model(Parallel.class), 0);
        parallel.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i1"));

        assertThat(parallel.started()).containsExactly("m1", "m2");
    }

    @Test
    void aRunThatSleepsGivesItsTurnUpAndTakesAnotherWhenItWakes() {
        fixture.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i1"));
        fixture.suspend(run(0), new Suspension.Sleep(fixture.now.plusSeconds(60)), ShardFixture.open(0, "sleep", null));
        assertThat(fixture.started()).containsExactly("m2");

        fixture.wake(run(0), Duration.ofSeconds(61));
        assertThat(fixture.started()).as("m2 is executing").isEmpty();
        fixture.finish(run(1), DONE);
        assertThat(fixture.started()).containsExactly("m1");
    }

    @Test
    void aRunThatWaitsForARetryLetsTheOthersGoFirst() {
        fixture.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i1"));
        fixture.finish(run(0), THREW);

        assertThat(fixture.started()).containsExactly("m2");
    }

    @Test
    void aLateReportOfARunWhoseTurnIsOverIsIgnored() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        var token = fixture.token(run(0));
        fixture.finish(run(0), THREW);
        fixture.wake(run(0), Duration.ofSeconds(11));

        fixture.tell(new ShardCommand.Finish(run(0), token, ShardFixture.NOTHING, DONE));
        assertThat(fixture.state(run(0))).isEqualTo(RunState.RUNNING);
        fixture.tell(new ShardCommand.Record(run(0), token, ShardFixture.NOTHING));
        assertThat(fixture.effects(Effect.Abandon.class)).containsExactly(new Effect.Abandon(run(0), token));
    }

    // --- retrying

    @Test
    void attemptsAreCountedAndThePausesDoubleUpToTheMaximum() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        for (int pause : new int[] {10, 20, 30}) {
            fixture.finish(run(0), THREW);
            assertThat(fixture.run(run(0)).wakeAt()).isEqualTo(fixture.now.plusSeconds(pause));
            fixture.wake(run(0), Duration.ofSeconds(pause));
        }
        assertThat(fixture.run(run(0)).attempts()).isEqualTo(4);

        fixture.finish(run(0), THREW);
        assertThat(fixture.state(run(0))).isEqualTo(RunState.FAILED);
        assertThat(fixture.run(run(0)).error()).isNotNull();
    }

    @Test
    void beingUnreachableIsNoFailureOfTheRule() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        for (int i = 0; i < 20; i++) {
            fixture.finish(run(0), new End.Unreachable("the store is away"));
            fixture.wake(run(0), Duration.ofSeconds(1));
        }

        assertThat(fixture.run(run(0)).attempts()).isEqualTo(1);
        assertThat(fixture.state(run(0))).isEqualTo(RunState.RUNNING);
    }

    @Test
    void aFailedRunThatIsRetriedHasAllItsAttemptsAgain() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        fixture.finish(run(0), new End.Stopped("KON-2500", "no"));
        fixture.tell(new ShardCommand.Operate(fixture.active(run(0)), Operation.RETRY, "waiter"));

        assertThat(fixture.run(run(0)).attempts()).isEqualTo(1);
        assertThat(fixture.effects(Effect.Operated.class))
                .containsExactly(new Effect.Operated("waiter", RunState.RUNNING, null));
    }

    @Test
    void anOperationThatTheStateDoesNotAllowIsRefused() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        for (var operation : List.of(Operation.RETRY, Operation.WAKE)) {
            fixture.tell(new ShardCommand.Operate(fixture.active(run(0)), operation, "waiter"));
            assertThat(fixture.effects(Effect.Operated.class))
                    .singleElement()
                    .satisfies(operated -> assertThat(operated.refused())
                            .hasMessageContaining("the run is running; only a")
                            .extracting("code")
                            .isEqualTo("KON-1410"));
        }
    }

    // --- cancelling

    @Test
    void anExecutingRunIsCancelledAtItsNextStepAndTheNextOneBegins() {
        fixture.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i1"));
        fixture.tell(new ShardCommand.Operate(fixture.active(run(0)), Operation.CANCEL, "waiter"));
        assertThat(fixture.effects(Effect.RequestCancel.class)).hasSize(1);
        assertThat(fixture.state(run(0))).isEqualTo(RunState.RUNNING);

        fixture.tell(new ShardCommand.Record(run(0), fixture.token(run(0)), ShardFixture.NOTHING));
        assertThat(fixture.state(run(0))).isEqualTo(RunState.CANCELLED);
        assertThat(fixture.effects(Effect.Abandon.class)).hasSize(1);
        assertThat(fixture.started()).containsExactly("m2");
    }

    @Test
    void aRunThatIsCancelledWhileItsLastCallIsUnderWayIsCancelledWhenItReturns() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        fixture.tell(new ShardCommand.Operate(fixture.active(run(0)), Operation.CANCEL, "waiter"));
        fixture.finish(run(0), DONE);

        assertThat(fixture.state(run(0))).isEqualTo(RunState.CANCELLED);
    }

    @Test
    void aCancelledRunThatThrowsIsNotRetried() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        fixture.tell(new ShardCommand.Operate(fixture.active(run(0)), Operation.CANCEL, "waiter"));
        fixture.finish(run(0), THREW);

        assertThat(fixture.state(run(0))).isEqualTo(RunState.CANCELLED);
    }

    @Test
    void aRunThatWaitsForItsTurnIsCancelledAtOnce() {
        fixture.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i1"), ShardFixture.seen("m3", "i1"));
        fixture.tell(new ShardCommand.Operate(fixture.active(run(1)), Operation.CANCEL, "waiter"));
        assertThat(fixture.state(run(1))).isEqualTo(RunState.CANCELLED);

        fixture.finish(run(0), DONE);
        assertThat(fixture.started()).containsExactly("m3");
    }
}
