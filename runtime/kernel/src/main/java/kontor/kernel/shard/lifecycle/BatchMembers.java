package kontor.kernel.shard.lifecycle;

import java.time.Instant;
import java.util.List;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.GateSignal.Follow;
import kontor.kernel.flow.GateSignal.Inherit;
import kontor.kernel.flow.GateSignal.Leader;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.flow.GateSignal.Relay;
import kontor.kernel.flow.MergedRun;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.personal.Erasure;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.core.Transition;
import kontor.kernel.shard.gates.Batches;
import kontor.kernel.shard.gates.Notices;
import kontor.kernel.shard.gates.PassTable;
import kontor.kernel.shard.scheduling.Runs;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Applies the signals of a batch to one of its runs, once that has been read: it follows its leader, or becomes the leader. */
public final class BatchMembers {
    private final ShardContext context;
    private final Outbox outbox;
    private final PassTable passes;
    private final Notices notices;
    private final Batches batches;
    private final Runs runs;
    private final SuspendedRuns suspended;
    private final Operations operations;
    private final UnusedBranches unused;
    private final JointUndoRuns jointUndo;

    public BatchMembers(
            ShardContext context,
            Outbox outbox,
            PassTable passes,
            Notices notices,
            Batches batches,
            Runs runs,
            SuspendedRuns suspended,
            Operations operations,
            UnusedBranches unused,
            JointUndoRuns jointUndo) {
        this.jointUndo = jointUndo;
        this.unused = unused;
        this.context = context;
        this.outbox = outbox;
        this.passes = passes;
        this.notices = notices;
        this.batches = batches;
        this.runs = runs;
        this.suspended = suspended;
        this.operations = operations;
    }

    /** Handles the oldest signal for a run that has been read. Returns whether that has changed the run. */
    public boolean loaded(String run, @Nullable ActiveRun read, Instant now, Out out) {
        return switch (notices.take(run, out)) {
            case null -> false;
            case Follow follow -> read != null && follow(read, follow, now, out);
            case Inherit inherit -> inherit(read, inherit, now, out);
            case GateSignal.AwaitsParent child -> jointUndo.asked(read, child, Moment.of(now), out);
            case GateSignal.Cancel cancel -> read != null && operations.cancelled(read, cancel.operation(), now, out);
            case Relay relay when UnusedBranches.concerns(relay) -> unused.loaded(read, relay, Moment.of(now), out);
            case Relay relay -> relayed(read, relay, now, out);
        };
    }

    private static boolean hasLeft(RunRecord run) {
        return run.state() == RunState.CANCELLED
                || run.state() == RunState.COMPLETED
                || run.endedWithItsPerson()
                || run.isCancelling();
    }

    private static boolean leads(ActiveRun active) {
        return BatchSteps.isInBatch(active.steps()) && !Batches.follows(active);
    }

    private static boolean isForgotten(ActiveRun active) {
        return active.message().hash().equals(Erasure.HASH);
    }

    private boolean follow(ActiveRun active, Follow follow, Instant now, Out out) {
        var run = active.run();
        var known = BatchSteps.leaderOf(active.steps());
        // The signals of two leaders may overtake each other.
        if (hasLeft(run)
                || leads(active)
                || (known != null && known.generation() > follow.leader().generation())) {
            return false;
        }
        if (!follow.leader().equals(known)) {
            out.event(new ShardEvent.Stepped(run.id(), List.of(BatchSteps.following(follow.leader(), now))));
        }
        var link = MergedRun.batchedInto(follow.leader().run());
        var state = follow.state();
        if (state != RunState.COMPLETED
                && (isForgotten(active) || Code.PERSON_FORGOTTEN.id().equals(follow.code()))) {
            endForgotten(active, now, out);
        } else {
            var error =
                    error(follow.code(), "its batch, the run " + follow.leader().run() + ",", state);
            show(active, run.with(state, state.ended() ? now : null, null, error, link), now, out);
        }
        return true;
    }

    private static @Nullable Refused error(@Nullable String code, String batch, RunState state) {
        return code == null
                ? null
                : new Refused(
                        code,
                        batch + " is " + state.word() + ". Cancel this run to take its message out of the batch;"
                                + " retry it to retry the batch");
    }

    private void endForgotten(ActiveRun active, Instant now, Out out) {
        var error = new Refused(Code.PERSON_FORGOTTEN, "its person was erased, so it has left its batch");
        show(active, active.run().ended(RunState.REFUSED, now, error, null), now, out);
    }

    private void show(ActiveRun active, RunRecord run, Instant now, Out out) {
        passes.discard(run.id(), now, out);
        batches.show(run.queuedAfter(null), active.message(), out);
    }

    private boolean inherit(@Nullable ActiveRun active, Inherit inherit, Instant now, Out out) {
        var isOpen = active != null && !hasLeft(active.run());
        var rest = inherit.heirs().subList(1, inherit.heirs().size());
        var passesOn = active == null || !isOpen || isForgotten(active);
        if (active != null && isOpen) {
            if (passesOn) {
                endForgotten(active, now, out);
            } else {
                lead(active, inherit, now, out);
            }
        }
        var turn = inherit.turn();
        if (passesOn && !rest.isEmpty()) {
            var next = new Inherit(List.copyOf(rest), inherit.step(), inherit.state(), inherit.code(), turn);
            outbox.signal(rest.getFirst().shard(), next, now, out);
        } else if (turn != null) {
            passes.release(turn, now, out);
        }
        return isOpen;
    }

    private void lead(ActiveRun active, Inherit inherit, Instant now, Out out) {
        var steps = List.of(inherit.step());
        out.event(new ShardEvent.Stepped(active.run().id(), steps));
        var state = inherit.state();
        var run = state.ended()
                ? active.run().ended(state, now, error(inherit.code(), "its batch", state), null)
                : active.run().with(RunState.WAITING, null, null, null, null).queuedAfter(null);
        show(active, run, now, out);
        batches.tell(run, steps, now, out);
        if (!state.ended()) {
            suspended.retry(new ActiveRun(run, active.message(), steps), Transition.ANSWER, 1, now, out);
        }
    }

    private boolean relayed(@Nullable ActiveRun active, Relay relay, Instant now, Out out) {
        if (active == null || !leads(active) || active.run().state() == RunState.CANCELLED) {
            askHeir(
                    active != null && leads(active) ? Batches.heirs(active.run(), active.steps()) : relay.heirs(),
                    relay,
                    now,
                    out);
            return false;
        }
        if (operations.relayed(active, relay.operation(), now, out)) {
            return true;
        }
        batches.tellAgain(active, relay, runs.isLoaded(active.run().id()), now, out);
        return false;
    }

    // This takes the way of the batch itself, so it arrives after it.
    private void askHeir(List<Member> heirs, Relay relay, Instant now, Out out) {
        if (heirs.isEmpty()) {
            var deleted = new Leader(relay.run(), context.shard(), Integer.MAX_VALUE);
            var follow = new Follow(relay.asker(), deleted, RunState.FAILED, Code.BATCH_MESSAGE_DELETED.id());
            outbox.signal(relay.shard(), follow, now, out);
        } else {
            var heir = heirs.getFirst();
            var rest = List.copyOf(heirs.subList(1, heirs.size()));
            outbox.signal(
                    heir.shard(),
                    new Relay(heir.run(), rest, relay.operation(), relay.asker(), relay.shard()),
                    now,
                    out);
        }
    }
}
