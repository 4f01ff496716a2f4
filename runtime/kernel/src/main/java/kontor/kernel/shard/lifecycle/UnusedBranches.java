package kontor.kernel.shard.lifecycle;

import java.util.List;
import kontor.kernel.flow.GateSignal.Relay;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.Branches;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.gates.Notices;
import org.jspecify.annotations.Nullable;

/**
 * Compensates the branches that have completed, but whose results their parent's code never gets. Both parent and branch have to be read
 * first, so the request waits as a durable {@link Relay} of a cancellation, whose {@code asker} is the branch. A batch relays no
 * cancellations, and a node of an earlier release ignores this one.
 */
public final class UnusedBranches {
    private final ShardContext context;
    private final Outbox outbox;
    private final Notices notices;
    private final RunCompletion completion;

    public UnusedBranches(ShardContext context, Outbox outbox, Notices notices, RunCompletion completion) {
        this.context = context;
        this.outbox = outbox;
        this.notices = notices;
        this.completion = completion;
    }

    static boolean concerns(Relay relay) {
        return relay.operation().operation() == Operation.CANCEL;
    }

    /** Takes the report of a branch that has ended after its parent stopped waiting. */
    public void late(Envelope.PageDone done, Moment now, Out out) {
        var branch = done.branch();
        if (branch != null
                && branch.undos()
                && !(branch.outcome() instanceof Outcome.Done(var result) && result.has(Branches.LEFT))) {
            var stop = new OperationRecord(Operation.CANCEL, Branches.stopper(done.run()), now.date());
            notices.add(
                    new Relay(done.run(), List.of(), stop, branch.run(), shardOf(done.run(), done.step(), done.page())),
                    out);
        }
    }

    /** Compensates the branches that had completed when their parent was cancelled with undo at this step. */
    void abandoned(ActiveRun parent, int step, Moment now, Out out) {
        var run = parent.run();
        var undo = new OperationRecord(Operation.UNDO, run.cancelledBy(), now.date());
        for (var ended : parent.steps()) {
            if (ended.index() > step && StepKind.BRANCH.is(ended) && ended.outcome() instanceof Outcome.Done) {
                var branch = Branches.runOf(ended);
                int shard = shardOf(run.id(), step, Integer.parseInt(ended.target()));
                outbox.signal(shard, new Relay(branch, List.of(), undo, branch, shard), now.clock(), out);
                out.boundary();
            }
        }
    }

    private int shardOf(String parent, int step, int item) {
        return Ids.shard(EachPage.id(parent, step, item), context.shards());
    }

    /** Handles a request for the parent or the branch that has been read. Returns whether that has changed the run. */
    boolean loaded(@Nullable ActiveRun active, Relay relay, Moment now, Out out) {
        if (!relay.run().equals(relay.asker())) {
            if (active == null || !(leavesEffects(active.run(), active.steps()) || hasHeardOf(active, relay.asker()))) {
                var passed = new Relay(relay.asker(), List.of(), relay.operation(), relay.asker(), relay.shard());
                outbox.signal(relay.shard(), passed, now.clock(), out);
            }
            return false;
        }
        return active != null
                && (active.run().state() == RunState.COMPLETED || active.run().awaitsParent())
                && completion.compensatesIfWanted(
                        new LoadedRun(
                                active.run().operated(relay.operation()),
                                active.message(),
                                active.steps(),
                                PreviousAttempt.FAILED),
                        now,
                        out);
    }

    // A branch that an operator has retried reports again after a crash, and its parent may use that result.
    private static boolean hasHeardOf(ActiveRun parent, String branch) {
        return parent.steps().stream()
                .anyMatch(
                        step -> StepKind.BRANCH.is(step) && Branches.runOf(step).equals(branch));
    }

    /** Whether an operator has cancelled the parent without undo while it waited for its branches. */
    private static boolean leavesEffects(RunRecord parent, List<StepRecord> steps) {
        return Cancellations.anyWithoutUndo(parent)
                && steps.stream().anyMatch(step -> Branches.begin(step) && step.outcome() == null);
    }
}
