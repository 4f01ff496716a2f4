package kontor.kernel.shard.lifecycle;

import java.util.List;
import kontor.kernel.flow.GateSignal.AwaitsParent;
import kontor.kernel.flow.GateSignal.Relay;
import kontor.kernel.flow.GateSignal.Visit.Compensation;
import kontor.kernel.message.RowFailure;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.Branches;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.Retention;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.Undo;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.children.PageVisits;
import kontor.kernel.shard.children.PageVisits.OpenVisit;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.Moment;
import kontor.kernel.shard.core.Outbox;
import kontor.kernel.shard.core.ShardContext;
import kontor.kernel.shard.core.Transition;
import kontor.kernel.shard.scheduling.Runs;
import org.jspecify.annotations.Nullable;

/** Applies a parent's outcome to one of the branches or rows that are compensated together with it, once that has been read. */
public final class JointUndoRuns {
    private final ShardContext context;
    private final Outbox outbox;
    private final PageVisits visits;
    private final Runs runs;
    private final RunCompletion completion;
    private final SuspendedRuns suspended;

    public JointUndoRuns(
            ShardContext context,
            Outbox outbox,
            PageVisits visits,
            Runs runs,
            RunCompletion completion,
            SuspendedRuns suspended) {
        this.context = context;
        this.outbox = outbox;
        this.visits = visits;
        this.runs = runs;
        this.completion = completion;
        this.suspended = suspended;
    }

    /** Serves the visits that wait for a run that has been read. Returns whether that has changed the run. */
    public boolean loaded(String run, @Nullable ActiveRun read, Moment now, Out out) {
        for (var visit : visits.of(run)) {
            var undo = visit.visit.undo();
            boolean changed;
            if (read == null || undo == null) {
                changed = complete(read, now, out);
                visits.done(run, visit, now, out);
            } else {
                changed = read.run().state().ended()
                        ? undoEnded(read, visit, undo, now, out)
                        : undoOpen(read, visit, undo.operation(), now, out);
            }
            if (changed) {
                return true;
            }
        }
        return false;
    }

    private boolean complete(@Nullable ActiveRun read, Moment now, Out out) {
        if (read == null || !read.run().awaitsParent() || read.run().isCancelling()) {
            return false;
        }
        var loaded = new LoadedRun(read.run(), read.message(), read.steps(), PreviousAttempt.FAILED);
        runs.moved(
                loaded,
                loaded.run.ended(
                        context.after(Transition.COMPLETE, loaded.run).state(), now.date(), null, loaded.run.result()),
                Branches.outcome(loaded.run),
                out);
        out.over(loaded.run, loaded.message);
        visits.keep(loaded, now, out);
        return true;
    }

    // The visit goes on when the run has ended.
    private boolean undoOpen(ActiveRun read, OpenVisit visit, OperationRecord operation, Moment now, Out out) {
        var run = read.run();
        if (run.isCancelling()) {
            return false;
        }
        visit.tried.add(run.id());
        if (Undo.isUnderWay(read.steps())) {
            return false;
        }
        var loaded = runs.find(run.id());
        if (loaded == null) {
            suspended.cancel(new ActiveRun(run.operated(operation), read.message(), read.steps()), now, out);
        } else {
            completion.cancel(loaded, operation, now, out);
        }
        return true;
    }

    private boolean undoEnded(ActiveRun read, OpenVisit visit, Compensation undo, Moment now, Out out) {
        var run = read.run();
        var error = run.error();
        // An operator has dismissed it, and taken over its compensation.
        boolean isGivenUp = run.state() == RunState.CANCELLED && error != null;
        boolean isKept = run.state() == RunState.COMPLETED && undo.operation().undo() == null;
        if (Undo.pending(read.steps()) > 0 && !isGivenUp && !isKept) {
            var loaded =
                    new LoadedRun(run.operated(undo.operation()), read.message(), read.steps(), PreviousAttempt.FAILED);
            if ((error == null || Undo.follows(error))
                    && visit.tried.add(run.id())
                    && completion.compensatesIfWanted(loaded, now, out)) {
                RunCompletion.repeatRefused(read, now, out);
                return true;
            }
            if (error != null) {
                var failures = RowFailure.joined(undo.failures(), List.of(new RowFailure("", run.id(), error.code())));
                visit.visit = visit.visit.at(
                        visit.visit.page(),
                        new Compensation(undo.operation(), undo.step(), undo.failed() + 1, failures));
            }
        }
        visits.done(run.id(), visit, now, out);
        return false;
    }

    /** Answers a child that no visit may reach, or takes that answer. Returns whether that has changed the run that was read. */
    boolean asked(@Nullable ActiveRun read, AwaitsParent question, Moment now, Out out) {
        var child = question.child();
        if (question.run().equals(child)) {
            return complete(read, now, out);
        }
        if (read != null && question.retried() && hasCompensated(read, question.step())) {
            var undo = new OperationRecord(Operation.UNDO, Branches.stopper(question.run()), now.date());
            outbox.signal(
                    question.shard(), new Relay(child, List.of(), undo, child, question.shard()), now.clock(), out);
        } else if (read == null || isOver(read.run(), now)) {
            outbox.signal(
                    question.shard(),
                    new AwaitsParent(child, child, question.shard(), question.step(), false),
                    now.clock(),
                    out);
        }
        return false;
    }

    private static boolean hasCompensated(ActiveRun parent, int step) {
        return parent.steps().stream()
                .anyMatch(one -> one.index() > step && (StepKind.UNDOING.is(one) || StepKind.UNDONE.is(one)));
    }

    // A child that completes then is retained for at least as long as its parent.
    private static boolean isOver(RunRecord parent, Moment now) {
        return parent.state() == RunState.FAILED
                ? Retention.isOver(parent, now.date())
                : parent.state().ended();
    }
}
