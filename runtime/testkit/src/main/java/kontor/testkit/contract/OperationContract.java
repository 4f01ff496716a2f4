package kontor.testkit.contract;

import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Guarantees;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store.Counted;
import kontor.kernel.port.Store.RunBrief;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunRelease;
import kontor.kernel.run.RunState;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardMachine;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import org.junit.jupiter.api.Test;

/** Operations on runs and schedules, and refused runs. */
public interface OperationContract extends StoreUnderTest {
    private RunRecord started(long sequence, String id) {
        var message = message("m-" + id, "x", sequence);
        var run = run(id, 3, message, RunState.RUNNING, null);
        record(3, sequence, new ShardEvent.Accepted(message, List.of(run)));
        return run;
    }

    private RunRecord stored(String run) {
        return got(store().run(run)).orElseThrow().run();
    }

    @Test
    default void aRunTellsWhoDidWhatWithIt() {
        var woken = new OperationRecord(Operation.WAKE, "ada", at(2));
        var cancelled = new OperationRecord(Operation.CANCEL, null, at(3));
        var run = started(1, "r-1").operated(woken).operated(cancelled);
        record(3, 2, new ShardEvent.Moved(run));
        assertThat(stored("r-1").operations()).containsExactly(woken, cancelled);
        assertThat(got(store().parked("r-1")).map(ActiveRun::run)).contains(run);
        assertThat(got(store().shard(3, at(10))).active())
                .extracting(ActiveRun::run)
                .containsExactly(run);
    }

    @Test
    default void aRunThatNobodyHasInMemoryIsToBeCancelledUnlessItHasEnded() {
        var open = started(1, "r-open");
        var over = started(2, "r-over").ended(RunState.COMPLETED, at(2), null, null);
        record(3, 3, new ShardEvent.Moved(over));
        var cancelled = new OperationRecord(Operation.CANCEL, "ada", at(3));
        record(
                3,
                4,
                new ShardEvent.Cancelling("r-open", cancelled),
                new ShardEvent.Cancelling("r-over", cancelled),
                new ShardEvent.Cancelling("r-nobody", cancelled));
        assertThat(stored("r-open")).isEqualTo(open.operated(cancelled));
        assertThat(stored("r-over")).isEqualTo(over);
    }

    @Test
    default void aCancelledRunThatWaitsWithoutATimeoutIsFoundByARecovery() {
        var waiting = started(1, "r-1").in(RunState.WAITING);
        record(3, 2, new ShardEvent.Moved(waiting));
        record(3, 3, new ShardEvent.Cancelling("r-1", new OperationRecord(Operation.CANCEL, "ada", at(3))));

        assertThat(got(store().shard(3, ShardMachine.reach(at(4), at(4)))).active())
                .singleElement()
                .matches(active -> active.run().isCancelling());
    }

    @Test
    default void aQueuedRunKeepsItsPhaseAndItsReleaseUntilItStarts() {
        var run = started(1, "r-1");
        long sequence = 1;
        for (var previous : PreviousAttempt.values()) {
            var release = previous.isClean() ? run.release() : run.release().staying("a step is missing");
            var queued = run.queuedAfter(previous).following(release, run.fingerprint());
            record(3, ++sequence, new ShardEvent.Moved(queued));
            assertThat(stored("r-1")).isEqualTo(queued);
            assertThat(got(store().runs(RunState.RUNNING, null, 10, null)).items())
                    .containsExactly(queued);
        }
        record(3, ++sequence, new ShardEvent.Moved(run));
        assertThat(stored("r-1").phase()).isEqualTo(RunPhase.EXECUTING);
    }

    @Test
    default void refusedRunsAreListedAndCountedForThemselves() {
        var no = new Outcome.Refused("KON-2500", "no");
        var refused = started(1, "r-refused").with(RunState.REFUSED, at(2), null, no, null);
        var failed = started(2, "r-failed").with(RunState.FAILED, at(2), null, no, null);
        record(3, 3, new ShardEvent.Moved(refused), new ShardEvent.Moved(failed));
        assertThat(got(store().runs(RunState.REFUSED, null, 10, null)).items()).containsExactly(refused);
        assertThat(got(store().runs(RunState.FAILED, null, 10, null)).items()).containsExactly(failed);
        assertThat(got(store().countRuns(RunState.REFUSED, "Rule.of", 10))).isEqualTo(new Counted(1, false));
        assertThat(got(store().openRuns())).isEmpty();
        assertThat(got(store().message("m-r-refused")).orElseThrow().runs())
                .containsExactly(new RunBrief("r-refused", "Rule.of", RunState.REFUSED, null, no));
    }

    @Test
    default void aScheduleTellsWhoPausedItTheLastTimes() {
        var changes = IntStream.range(0, 12)
                .mapToObj(i -> new ScheduleChange(i % 2 == 0, i == 3 ? null : "ada", at(i)))
                .toList();
        for (int i = 0; i < changes.size(); i++) {
            var change = changes.get(i);
            record(3, i + 1L, new ShardEvent.Paused("Rule.daily", change.paused(), change));
        }
        record(3, 13, new ShardEvent.Ticked("Rule.daily", at(20), null));
        assertThat(got(store().schedules())).singleElement().satisfies(row -> {
            assertThat(row.paused()).isFalse();
            assertThat(row.changes())
                    .containsExactlyElementsOf(changes.subList(2, 12).reversed());
        });
    }

    @Test
    default void aRunKeepsItsGuaranteesAndTheirTimes() {
        var release = RunRelease.of("new").with(Guarantees.ALL).resumed(at(2)).retrying(at(5_000));
        var retrying = started(1, "r-1").following(release, "f").with(RunState.RETRYING, null, at(50), null, null);

        record(3, 2, new ShardEvent.Moved(retrying));

        assertThat(got(store().runsOf("new", null, null, 1, null)).items()).containsExactly(retrying);
    }

    @Test
    default void aSleepingRunMovesToAnotherReleaseAndIsStillDue() {
        var asleep = started(1, "r-1")
                .following(RunRelease.of("old"), "f")
                .with(RunState.SLEEPING, null, at(50), null, null);
        record(3, 2, new ShardEvent.Moved(asleep));
        started(3, "r-2");
        assertThat(got(store().runsOf("old", null, null, 1, null)).items()).containsExactly(asleep);

        var moved = asleep.following(
                asleep.release().movedTo("new", at(4)).forcing(2).staying("why"), "g");
        record(3, 4, new ShardEvent.Moved(moved));
        assertThat(got(store().runsOf("old", null, null, 10, null)).items()).isEmpty();
        assertThat(got(store().runsOf("new", RunState.SLEEPING, null, 10, null)).items())
                .containsExactly(moved);
        assertThat(got(store().due(3, at(10), at(60))))
                .singleElement()
                .satisfies(due -> assertThat(due.run()).isEqualTo("r-1"));
    }
}
