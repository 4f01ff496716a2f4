package kontor.kernel.shard.gates;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import kontor.kernel.flow.GateSignal.Follow;
import kontor.kernel.flow.GateSignal.Inherit;
import kontor.kernel.flow.GateSignal.Leader;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.flow.GateSignal.Relay;
import kontor.kernel.message.Message;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.RunWaiters;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a batch. One, the leader, executes it. The others follow: they have no life of their own, and are put
 * into the leader's state. Their steps name each other, so a batch that has failed needs no memory.
 */
public final class Batches {
    private final Outbox outbox;
    private final PendingReads reads;
    private final RunWaiters waiters;
    private final PassTable passes;

    /** The state that the members of an open batch were last told. After a crash they are told once more. */
    private final Map<String, RunState> told = new HashMap<>();

    public Batches(Outbox outbox, PendingReads reads, RunWaiters waiters, PassTable passes) {
        this.outbox = outbox;
        this.reads = reads;
        this.waiters = waiters;
        this.passes = passes;
    }

    /** Whether a run only shows the state of another. */
    public static boolean follows(ActiveRun active) {
        return BatchSteps.leaderOf(active.steps()) != null;
    }

    // --- the leader

    /** Tells the members that their leader has left memory, or hands the batch on if it was cancelled. */
    public void left(LoadedRun loaded, Instant now, Out out) {
        if (!BatchSteps.isInBatch(loaded.steps)) {
            return;
        }
        var run = loaded.run;
        if (run.state() == RunState.CANCELLED) {
            var step = BatchSteps.inherited(run, loaded.steps, loaded.token > 0, loaded.isCutOff());
            handOn(run, loaded.steps, step, RunState.RUNNING, now, out);
        } else {
            Predicate<Member> isOmitted =
                    member -> run.state() == RunState.COMPLETED && !loaded.hasHandled(member.message());
            tell(run, loaded.steps, isOmitted, now, out);
        }
    }

    /** Hands on a batch that had ended, and whose leader is being dismissed. */
    public void dismissed(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        if (BatchSteps.isInBatch(active.steps())) {
            var step = BatchSteps.inherited(run, active.steps(), false, run.wasInterrupted());
            handOn(run, active.steps(), step, run.state(), now, out);
        }
    }

    /** Tells the members, if the run has any, that it is in this state now. */
    public void tell(RunRecord run, List<StepRecord> steps, Instant now, Out out) {
        tell(run, steps, _ -> false, now, out);
    }

    private void tell(RunRecord run, List<StepRecord> steps, Predicate<Member> isOmitted, Instant now, Out out) {
        var members = BatchSteps.membersOf(steps);
        if (members.size() < 2 || told.put(run.id(), run.state()) == run.state()) {
            return;
        }
        if (run.state().ended()) {
            told.remove(run.id());
        }
        var leader = leader(run, members);
        for (var member : members.subList(leader.generation() + 1, members.size())) {
            var follow = isOmitted.test(member)
                    ? new Follow(member.run(), leader, RunState.REFUSED, Code.PERSON_FORGOTTEN.id())
                    : new Follow(member.run(), leader, run.state(), codeOf(run));
            outbox.signal(member.shard(), follow, now, out);
        }
    }

    // A batch is handed on in the order of its list, so all runs before its leader have left it.
    private static Leader leader(RunRecord run, List<Member> members) {
        return new Leader(
                run.id(),
                run.shard(),
                members.stream().map(Member::run).toList().indexOf(run.id()));
    }

    public static List<Member> heirs(RunRecord run, List<StepRecord> steps) {
        var members = BatchSteps.membersOf(steps);
        return members.subList(leader(run, members).generation() + 1, members.size());
    }

    // The text of the error stays with the leader: it may quote the data of any member.
    private static @Nullable String codeOf(RunRecord run) {
        return run.error() == null || run.state() == RunState.WAITING || run.state() == RunState.SLEEPING
                ? null
                : run.error().code();
    }

    private void handOn(RunRecord run, List<StepRecord> steps, StepRecord first, RunState state, Instant now, Out out) {
        told.remove(run.id());
        var heirs = heirs(run, steps);
        if (!heirs.isEmpty()) {
            var turn = passes.takeTurn(run.id());
            outbox.signal(heirs.getFirst().shard(), new Inherit(heirs, first, state, codeOf(run), turn), now, out);
        }
    }

    /** Tells a member the state of its batch again, after an operation that it has relayed in vain. */
    public void tellAgain(ActiveRun active, Relay relay, boolean isLoaded, Instant now, Out out) {
        var run = active.run();
        // The member has set itself waiting. A batch that has completed has told it so before.
        told.remove(run.id());
        if (!isLoaded && run.state() != RunState.RUNNING && run.state() != RunState.COMPLETED) {
            var leader = leader(run, BatchSteps.membersOf(active.steps()));
            outbox.signal(relay.shard(), new Follow(relay.asker(), leader, run.state(), codeOf(run)), now, out);
        }
    }

    // --- the members

    /** Passes an operation on a member to its leader, and returns the member's state. */
    public RunState relay(ActiveRun active, OperationRecord operation, Instant now, Out out) {
        if (active.run().endedWithItsPerson()) {
            return active.run().state();
        }
        var leader = Objects.requireNonNull(BatchSteps.leaderOf(active.steps()));
        var run =
                active.run().state().ended() ? active.run().in(RunState.WAITING).withError(null) : active.run();
        show(run, active.message(), out);
        outbox.signal(leader.shard(), new Relay(leader.run(), List.of(), operation, run.id(), run.shard()), now, out);
        return run.state();
    }

    /** Puts a run that is not in memory into the state of its batch. */
    public void show(RunRecord run, Message message, Out out) {
        reads.changed(run.id());
        out.event(new ShardEvent.Moved(run));
        waiters.moved(run, null, out);
        if (run.state().ended()) {
            out.over(run, message);
        }
    }
}
