package kontor.kernel.shard;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.GateSignal.Follow;
import kontor.kernel.flow.GateSignal.Inherit;
import kontor.kernel.flow.GateSignal.Leader;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.flow.GateSignal.Relay;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.personal.Erasure;
import kontor.kernel.run.BatchSteps;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a batch. One, the leader, executes it. The others follow: they have no life of their own, and are put
 * into the leader's state. Their steps name each other, so a batch that has failed needs no memory.
 */
final class Batches {
    private final Outbox outbox;
    private final Runs runs;
    private final Notices notices;

    /** The state that the members of an open batch were last told. After a crash they are told once more. */
    private final Map<String, RunState> told = new HashMap<>();

    Batches(Outbox outbox, Runs runs) {
        this.outbox = outbox;
        this.runs = runs;
        this.notices = new Notices(runs.suspended());
    }

    Notices notices() {
        return notices;
    }

    /** Whether a run only shows the state of another. */
    static boolean follows(ActiveRun active) {
        return BatchSteps.leaderOf(active.steps()) != null;
    }

    private void send(int shard, GateSignal signal, Instant now, Out out) {
        outbox.post(shard, new Envelope.Flow(signal), now, out);
    }

    // --- the leader

    /** Tells the members that their leader has left memory, or hands the batch on if it was cancelled. */
    void left(LoadedRun loaded, Instant now, Out out) {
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
    void dismissed(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        if (BatchSteps.isInBatch(active.steps())) {
            var step = BatchSteps.inherited(run, active.steps(), false, run.wasInterrupted());
            handOn(run, active.steps(), step, run.state(), now, out);
        }
    }

    /** Tells the members, if the run has any, that it is in this state now. */
    void tell(RunRecord run, List<StepRecord> steps, Instant now, Out out) {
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
            send(member.shard(), follow, now, out);
        }
    }

    // A batch is handed on in the order of its list, so all runs before its leader have left it.
    private static Leader leader(RunRecord run, List<Member> members) {
        return new Leader(
                run.id(),
                run.shard(),
                members.stream().map(Member::run).toList().indexOf(run.id()));
    }

    private static List<Member> heirs(RunRecord run, List<StepRecord> steps) {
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
            var turn = runs.passes().takeTurn(run.id());
            send(heirs.getFirst().shard(), new Inherit(heirs, first, state, codeOf(run), turn), now, out);
        }
    }

    // --- the members

    /** Passes an operation on a member to its leader, and returns the member's state. */
    RunState relay(ActiveRun active, OperationRecord operation, Out out) {
        if (active.run().endedWithItsPerson()) {
            return active.run().state();
        }
        var leader = Objects.requireNonNull(BatchSteps.leaderOf(active.steps()));
        var run =
                active.run().state().ended() ? active.run().in(RunState.WAITING).withError(null) : active.run();
        runs.show(run, active.message(), out);
        send(leader.shard(), new Relay(leader.run(), List.of(), operation, run.id(), run.shard()), operation.at(), out);
        return run.state();
    }

    /** Handles the oldest signal for a run that has been read. Returns whether that has changed the run. */
    boolean loaded(String run, @Nullable ActiveRun read, Instant now, Out out) {
        return switch (notices.take(run, out)) {
            case null -> false;
            case Follow follow -> read != null && follow(read, follow, now, out);
            case Inherit inherit -> inherit(read, inherit, now, out);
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
        return BatchSteps.isInBatch(active.steps()) && !follows(active);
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
        var link = Json.object().put("batchedInto", follow.leader().run());
        var state = follow.state();
        if (state != RunState.COMPLETED
                && (isForgotten(active) || Code.PERSON_FORGOTTEN.id().equals(follow.code()))) {
            endForgotten(active, now, out);
        } else {
            var error =
                    error(follow.code(), "its batch, the run " + follow.leader().run() + ",", state);
            show(active, run.with(state, state.ended() ? now : null, null, error, link), out);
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
        var error = new Refused(Code.PERSON_FORGOTTEN, "its person was forgotten, so it has left its batch");
        show(active, active.run().ended(RunState.REFUSED, now, error, null), out);
    }

    private void show(ActiveRun active, RunRecord run, Out out) {
        runs.passes().discard(run.id(), out);
        runs.show(run, active.message(), out);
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
            send(rest.getFirst().shard(), next, now, out);
        } else if (turn != null) {
            runs.passes().release(turn, out);
        }
        return isOpen;
    }

    private void lead(ActiveRun active, Inherit inherit, Instant now, Out out) {
        var steps = List.of(inherit.step());
        out.event(new ShardEvent.Stepped(active.run().id(), steps));
        var state = inherit.state();
        var run = state.ended()
                ? active.run().ended(state, now, error(inherit.code(), "its batch", state), null)
                : active.run().with(RunState.WAITING, null, null, null, null);
        show(active, run, out);
        tell(run, steps, now, out);
        if (!state.ended()) {
            runs.suspended().retry(new ActiveRun(run, active.message(), steps), 1, out);
        }
    }

    private boolean relayed(@Nullable ActiveRun active, Relay relay, Instant now, Out out) {
        if (active == null || !leads(active) || active.run().state() == RunState.CANCELLED) {
            askHeir(
                    active != null && leads(active) ? heirs(active.run(), active.steps()) : relay.heirs(),
                    relay,
                    now,
                    out);
            return false;
        }
        var run = active.run();
        if (runs.suspended().operations().relayed(active, relay.operation(), out)) {
            return true;
        }
        // The member has set itself waiting. A batch that has completed has told it so before.
        told.remove(run.id());
        if (!runs.isLoaded(run.id()) && run.state() != RunState.RUNNING && run.state() != RunState.COMPLETED) {
            var leader = leader(run, BatchSteps.membersOf(active.steps()));
            send(relay.shard(), new Follow(relay.asker(), leader, run.state(), codeOf(run)), now, out);
        }
        return false;
    }

    // This takes the way of the batch itself, so it arrives after it.
    private void askHeir(List<Member> heirs, Relay relay, Instant now, Out out) {
        if (heirs.isEmpty()) {
            var deleted = new Leader(relay.run(), outbox.shard(), Integer.MAX_VALUE);
            var follow = new Follow(relay.asker(), deleted, RunState.FAILED, Code.BATCH_MESSAGE_DELETED.id());
            send(relay.shard(), follow, now, out);
        } else {
            var heir = heirs.getFirst();
            var rest = List.copyOf(heirs.subList(1, heirs.size()));
            send(heir.shard(), new Relay(heir.run(), rest, relay.operation(), relay.asker(), relay.shard()), now, out);
        }
    }
}
