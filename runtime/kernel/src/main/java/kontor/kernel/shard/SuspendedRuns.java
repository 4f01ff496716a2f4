package kontor.kernel.shard;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.Branches;
import kontor.kernel.run.Cancellations;
import kontor.kernel.run.JointUndo;
import kontor.kernel.run.Resumption;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.Undo;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.LoadedRun.Start;
import kontor.kernel.shard.RunLifecycle.Input;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.ListedRun;

/** The runs that are only in the store. They resume after a crash, when their time has come, or when an answer arrives. */
final class SuspendedRuns {
    /** A timer that the store does not have must stay within the horizon of those in memory. */
    private static final Duration LONGEST_TIMER = Duration.ofSeconds(30);

    private final ShardContext context;
    private final PendingReads reads;
    private final PassTable table;
    private final Passes passes;
    private final Batches batches;
    private final EachSteps each;
    private final Runs runs;
    private final RunCompletion completion;
    private final UnusedBranches unused;

    SuspendedRuns(
            ShardContext context,
            PendingReads reads,
            PassTable table,
            Passes passes,
            Batches batches,
            EachSteps each,
            Runs runs,
            RunCompletion completion,
            UnusedBranches unused) {
        this.unused = unused;
        this.context = context;
        this.reads = reads;
        this.table = table;
        this.passes = passes;
        this.batches = batches;
        this.each = each;
        this.runs = runs;
        this.completion = completion;
    }

    /** Recovers a run after a crash. */
    void recover(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        if (run.isCancelling() && !finishesItsStep(active)) {
            cancel(active, Moment.of(now), out);
            return;
        }
        if (Batches.follows(active)) {
            return;
        }
        if (RunLifecycle.allows(run.state(), Input.RECOVER)) {
            if (run.state() == RunState.RUNNING) {
                resume(active, run, Start.INTERRUPTED, now, out);
            } else {
                retry(active, run.attempts(), now, out);
            }
        } else if (RunLifecycle.allows(run.state(), Input.TIMER)) {
            if (run.state() == RunState.RETRYING) {
                runs.restore(ListedRun.of(run), context.model().ruleOf(run));
            }
            Runs.timer(run, out);
        }
    }

    /** Recovers a run without reading it. */
    void recover(ListedRun run, Out out) {
        runs.restore(run, context.model().rule(run.rule()));
        // The run of a paused rule may have permits that others need, or a turn that it could give to a retry.
        if (run.isCancelling()
                || (run.state() == RunState.RUNNING && context.isPaused(run.rule()) && runs.hasTurn(run.id()))) {
            reads.answered(run.id());
        }
        if (run.wakeAt() != null) {
            out.effect(new Effect.Timer(new Due(run.wakeAt(), run.id(), null)));
        }
    }

    private static RunRecord starting(RunRecord run, int attempt) {
        return run.starting(attempt, run.fingerprint());
    }

    void resume(ActiveRun active, RunRecord run, Start start, Instant now, Out out) {
        if (context.model().ruleOf(run) == null) {
            var stopped = run.in(RunLifecycle.next(run.state(), Input.BLOCK));
            if (active.run().state() != RunState.BLOCKED) {
                var error = Resumption.blocked(start == Start.INTERRUPTED, "the rule is gone", Resumption.notKept(run));
                reads.changed(run.id());
                out.event(new ShardEvent.Moved(stopped.withError(error)));
                batches.tell(stopped.withError(error), active.steps(), now, out);
            }
            passes.left(stopped, Status.SUSPENDED, now, out);
            runs.blocked(run.id());
            runs.forget(run.id(), out);
            return;
        }
        var entering = runs.marked(active.run(), run, now);
        if (!entering.equals(active.run())) {
            out.event(new ShardEvent.Moved(entering));
        }
        var loaded = new LoadedRun(entering, active.message(), active.steps(), start);
        loaded.due = active.run().state().ended() ? now : dueOf(active);
        runs.enter(loaded, now, out);
    }

    /** Starts another attempt. */
    void retry(ActiveRun active, int attempt, Instant now, Out out) {
        resume(
                active,
                starting(active.run(), attempt),
                active.run().wasInterrupted() ? Start.INTERRUPTED : Start.RETRY,
                now,
                out);
    }

    // --- waking

    // Resumes a run whose time has come, or whose answer has arrived.
    void wake(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        if (runs.isLoaded(run.id())) {
            return;
        }
        if (run.isCancelling() && !finishesItsStep(active)) {
            cancel(active, Moment.of(now), out);
            return;
        }
        if (Batches.follows(active) || passedGates(active, now, out)) {
            return;
        }
        if (run.state() == RunState.RUNNING) {
            // The answer is already recorded, so no later step can have been attempted, unless a compensation is
            // continued.
            var start = Undo.isUnderWay(active.steps()) ? Start.RETRY : Start.FIRST;
            resume(active, starting(run, run.attempts()), runs.startOf(run.id(), start), now, out);
        } else if (RunLifecycle.allows(run.state(), Input.TIMER)) {
            if (run.wakeAt() == null || run.wakeAt().isAfter(now)) {
                Runs.timer(run, out);
            } else if (!waitsForPause(active, run.wakeAt(), now, out)) {
                endPause(active, Moment.of(now), out);
            }
        } else if (RunLifecycle.allows(run.state(), Input.DEPLOY) && !runs.isBlocked(run.id())) {
            retry(active, run.attempts(), now, out);
        }
    }

    /**
     * Whether a timer that is due is put off. Under a paused rule, a sleep or a wait still ends on time, so that the pause changes neither its
     * outcome nor its place in its subject's order. Branches cannot work meanwhile, so their time limit is extended.
     */
    private boolean waitsForPause(ActiveRun active, Instant due, Instant now, Out out) {
        var run = active.run();
        var branching = active.steps().stream()
                .filter(step -> step.outcome() == null && each.hasBranches(run.id(), step.index()))
                .findFirst();
        if (context.holds(run.rule())
                && (context.isPaused() || run.state() == RunState.RETRYING || branching.isPresent())) {
            reads.defer(run.id());
            return true;
        }
        var extended = branching
                .map(step -> due.plus(context.pausedSince(run.rule(), step.startedAt())))
                .orElse(due);
        if (extended.isAfter(now)) {
            out.effect(new Effect.Timer(
                    new Due(Collections.min(List.of(extended, now.plus(LONGEST_TIMER))), run.id(), null)));
        }
        return extended.isAfter(now);
    }

    /** Returns since when a stored run has been ready to continue. */
    private static Instant dueOf(ActiveRun active) {
        var last = active.steps().isEmpty() ? null : active.steps().getLast().endedAt();
        return active.run().wakeAt() instanceof Instant at
                ? at
                : Objects.requireNonNullElse(last, active.run().startedAt());
    }

    /** Continues a run that was read because it has passed its gates. Returns false for any other run. */
    private boolean passedGates(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        var pass = table.of(run.id());
        if (pass != null && pass.status() == Status.ADMITTED) {
            if (runs.waitsForRate(run, pass, dueOf(active), now, out)
                    || (!context.isPaused(run.rule()) && runs.waitsForMemory(run))) {
                return true;
            }
            resume(
                    active,
                    run.starting(run.attempts(), run.fingerprint()),
                    Start.valueOf(pass.terms().start()),
                    now,
                    out);
            return true;
        }
        if (pass != null && pass.ends()) {
            // Its wait at the gate is over, and it ends without executing.
            var running = run.starting(run.attempts(), run.fingerprint());
            var loaded = new LoadedRun(running, active.message(), active.steps(), Start.FIRST);
            var error = pass.end() instanceof Outcome.Refused refused ? refused : null;
            var value = pass.end() instanceof Outcome.Done(var done) ? done : null;
            if (pass.status() == Status.DROPPED) {
                completion.end(loaded, Input.CANCEL, Debounces.DROPPED, value, Moment.of(now), out);
            } else {
                completion.end(loaded, error == null ? Input.COMPLETE : Input.FAIL, error, value, Moment.of(now), out);
            }
            return true;
        }
        return false;
    }

    /** Reads an admitted run again, after an operation has consumed its read. */
    void reloadIfDue(String run, Out out) {
        var pass = table.of(run);
        if (pass != null && (pass.status() == Status.ADMITTED || pass.ends())) {
            reads.request(run, out);
        }
    }

    /** Continues a run that sleeps, waits or backs off, because its time has come or it was woken manually. */
    void endPause(ActiveRun active, Moment now, Out out) {
        if (active.run().state() == RunState.RETRYING) {
            retry(active, active.run().attempts() + 1, now.clock(), out);
        } else if (active.run().awaitsParent()) {
            completion.holdFurther(toEnd(active), now, out);
        } else if (!stopsBranches(active, now, out)) {
            endWait(active, now, out);
        }
    }

    // The run is then read again: this read may lack the latest outcomes.
    private boolean stopsBranches(ActiveRun active, Moment now, Out out) {
        var run = active.run();
        for (var step : active.steps()) {
            if (step.outcome() == null && each.hasBranches(run.id(), step.index())) {
                out.event(new ShardEvent.Moved(run));
                each.stop(run.id(), step.index(), Branches.Stop.TIMEOUT, now, out);
                return true;
            }
        }
        return false;
    }

    private void endWait(ActiveRun active, Moment now, Out out) {
        var run = active.run();
        var steps = new ArrayList<>(active.steps());
        // Only the last open step: a failed attempt that was compensated may have left earlier ones open.
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (steps.get(i).outcome() == null) {
                var done = steps.get(i).ended(new Done(Json.of(null)), now.date());
                out.event(new ShardEvent.Stepped(run.id(), List.of(done)));
                if (run.state() == RunState.WAITING) {
                    Runs.endWaits(run.id(), WaitKey.of(done), out);
                }
                steps.set(i, done);
                break;
            }
        }
        // An earlier release has left the errors of failed attempts on a run that sleeps.
        var woken = starting(run, run.attempts()).withError(null);
        resume(new ActiveRun(run, active.message(), steps), woken, Start.FIRST, now.clock(), out);
    }

    /** Whether a cancelled run continues up to the {@code undo} of a step that may have had its effect. */
    private boolean finishesItsStep(ActiveRun active) {
        return completion.windsDown(active.run()) && toEnd(active).mayOweUndo();
    }

    private LoadedRun toEnd(ActiveRun active) {
        var pass = table.of(active.run().id());
        var start = pass != null && (pass.status() == Status.QUEUED || pass.status() == Status.ADMITTED)
                ? Start.valueOf(pass.terms().start())
                : active.run().wasInterrupted() ? Start.INTERRUPTED : Start.RETRY;
        return new LoadedRun(
                active.run(),
                active.message(),
                active.steps(),
                runs.startOf(active.run().id(), start));
    }

    private void windDown(ActiveRun active, Moment now, Out out) {
        var run = active.run();
        var pass = table.of(run.id());
        if (pass != null && pass.status() == Status.QUEUED && pass.terms().throttled()) {
            // It queues again, for its other gates only.
            passes.left(run, Status.RETRYING, now.clock(), out);
            resume(
                    active,
                    starting(run, run.attempts()),
                    Start.valueOf(pass.terms().start()),
                    now.clock(),
                    out);
        } else if (run.state() == RunState.RETRYING) {
            retry(active, run.attempts() + 1, now.clock(), out);
        } else {
            reads.changed(run.id());
            out.event(new ShardEvent.Moved(run));
            reads.request(run.id(), out);
        }
    }

    /** Cancels a run that is not in memory, together with its waits and pages. */
    void cancel(ActiveRun active, Moment now, Out out) {
        var run = active.run();
        if (finishesItsStep(active)) {
            windDown(active, now, out);
            return;
        }
        boolean undoes = Cancellations.wantUndo(run);
        for (var step : active.steps()) {
            if (step.outcome() == null && run.state() == RunState.WAITING) {
                Runs.endWaits(run.id(), WaitKey.of(step), out);
                if (undoes
                        && context.model().mayUndo(run)
                        && each.hasBranches(run.id(), step.index())
                        && JointUndo.registration(active.steps(), step.index()) == null) {
                    unused.abandoned(active, step.index(), now, out);
                }
                each.cancel(run.id(), step.index(), run.cancelledBy(), undoes, now, out);
            }
        }
        completion.endCancelled(toEnd(active), now, out);
    }
}
