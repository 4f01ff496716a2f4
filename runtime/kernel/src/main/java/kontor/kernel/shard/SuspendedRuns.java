package kontor.kernel.shard;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import kontor.kernel.flow.Pass.Status;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.Branches;
import kontor.kernel.run.Resumption;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.WaitKey;
import kontor.kernel.shard.LoadedRun.Start;
import kontor.kernel.shard.RunLifecycle.Input;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The runs that are only in the store. They resume after a crash, when their time has come, or when an answer arrives. */
final class SuspendedRuns {
    private final Supplier<Model> model;
    private final Runs runs;
    private final Operations operations;
    private final RunWaiters waiters;
    private final Backlog backlog;
    private final PendingReads reads = new PendingReads();
    private final Set<String> blocked = new LinkedHashSet<>();

    SuspendedRuns(Supplier<Model> model, Runs runs, RunWaiters waiters, Backlog backlog) {
        this.waiters = waiters;
        this.backlog = backlog;
        this.model = model;
        this.runs = runs;
        this.operations = new Operations(model, runs, this);
    }

    Operations operations() {
        return operations;
    }

    /** Recovers a run after a crash. */
    void recover(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        if (run.isCancelling()) {
            operations.end(active, now, out);
            return;
        }
        if (Batches.follows(active)) {
            return;
        }
        if (RunLifecycle.allows(run.state(), Input.RECOVER)) {
            if (run.state() == RunState.RUNNING) {
                resume(active, run, Start.INTERRUPTED, out);
            } else {
                retry(active, run.attempts(), out);
            }
        } else if (RunLifecycle.allows(run.state(), Input.TIMER)) {
            if (run.state() == RunState.RETRYING) {
                runs.restoreTurn(run);
            }
            timer(run, out);
        }
    }

    void blocked(String run) {
        blocked.add(run);
    }

    /** Retries the blocked runs: another release may have the code that they need. */
    void unblock() {
        blocked.forEach(this::answered);
        blocked.clear();
    }

    private static RunRecord starting(RunRecord run, int attempt) {
        return run.starting(attempt, run.fingerprint());
    }

    /** Sets a run's timer, if it has a time to wake. */
    static void timer(RunRecord run, Out out) {
        if (run.wakeAt() != null) {
            out.effect(new Effect.Timer(new Due(run.wakeAt(), run.id(), null)));
        }
    }

    void resume(ActiveRun active, RunRecord run, Start start, Out out) {
        if (model.get().ruleOf(run) == null) {
            var stopped = run.in(RunLifecycle.next(run.state(), Input.BLOCK));
            if (active.run().state() != RunState.BLOCKED) {
                var error = Resumption.blocked(start == Start.INTERRUPTED, "the rule is gone", Resumption.notKept(run));
                changed(run.id());
                out.event(new ShardEvent.Moved(stopped.withError(error)));
                runs.batches()
                        .tell(
                                stopped.withError(error),
                                active.steps(),
                                runs.passes().now(),
                                out);
            }
            runs.passes().left(stopped, Status.SUSPENDED, out);
            blocked(run.id());
            return;
        }
        if (!run.equals(active.run())) {
            out.event(new ShardEvent.Moved(run));
        }
        runs.enter(new LoadedRun(run, active.message(), active.steps(), start), out);
    }

    /** Starts another attempt. */
    void retry(ActiveRun active, int attempt, Out out) {
        resume(
                active,
                starting(active.run(), attempt),
                active.run().wasInterrupted() ? Start.INTERRUPTED : Start.RETRY,
                out);
    }

    // --- reading

    /** Reads a run, in order to resume it. */
    void load(String run, Out out) {
        reads.request(run, out);
    }

    /** Notes that a run has changed, which makes a read under way stale. */
    void changed(String run) {
        reads.changed(run);
    }

    /** Notes that the outcome that a run waits for is recorded. The run continues when the shard has room. */
    void answered(String run) {
        changed(run);
        backlog.add(new Due(Instant.MIN, run, null));
    }

    /** Handles a run that has been read. */
    void loaded(ActiveRun active, Instant now, Out out) {
        var run = active.run().id();
        if (!reads.isCurrent(run, out)) {
            operations.applyIfLoaded(run, out);
            return;
        }
        if (active.run().state().ended()) {
            waiters.ended(run, out);
        }
        if (runs.batches().loaded(run, active, now, out)) {
            operations.readAgain(run, out);
        } else if (!operations.loaded(active, out)) {
            wake(active, now, out);
        }
        if (!runs.isLoaded(run)) {
            backlog.finished(run);
        }
    }

    /** Handles a read that found no run, or that failed. */
    void notLoaded(String run, boolean missing, Out out) {
        if (!missing) {
            reads.failed(run);
            operations.refuse(
                    run,
                    new KontorException(
                            Code.NODE_UNAVAILABLE,
                            "the run '" + run + "' cannot be read from the store now; try again in a moment"),
                    out);
        } else if (reads.isCurrent(run, out)) {
            operations.refuse(run, ShardMachine.noRun(run), out);
            runs.batches().loaded(run, null, runs.passes().now(), out);
            waiters.ended(run, out);
            backlog.finished(run);
        }
    }

    PendingReads reads() {
        return reads;
    }

    // Resumes a run whose time has come, or whose answer has arrived.
    private void wake(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        if (runs.isLoaded(run.id())) {
            return;
        }
        if (run.isCancelling()) {
            operations.end(active, now, out);
            return;
        }
        if (Batches.follows(active) || runs.passes().resumes(active, out)) {
            return;
        }
        if (run.state() == RunState.RUNNING) {
            // The answer is already recorded, so no later step can have been attempted.
            resume(active, starting(run, run.attempts()), Start.FIRST, out);
        } else if (RunLifecycle.allows(run.state(), Input.TIMER)) {
            if (run.wakeAt() == null || run.wakeAt().isAfter(now)) {
                timer(run, out);
            } else {
                endPause(active, now, out);
            }
        } else if (RunLifecycle.allows(run.state(), Input.DEPLOY) && !blocked.contains(run.id())) {
            retry(active, run.attempts(), out);
        }
    }

    /** Continues a run that sleeps, waits or backs off, because its time has come or it was woken manually. */
    void endPause(ActiveRun active, Instant now, Out out) {
        if (active.run().state() == RunState.RETRYING) {
            retry(active, active.run().attempts() + 1, out);
        } else if (!stopsBranches(active, now, out)) {
            endWait(active, now, out);
        }
    }

    // The run is then read again: this read may lack the latest outcomes.
    private boolean stopsBranches(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        for (var step : active.steps()) {
            if (step.outcome() == null && runs.eachSteps().hasBranches(run.id(), step.index())) {
                out.event(new ShardEvent.Moved(run));
                runs.eachSteps().stop(run.id(), step.index(), Branches.Stop.TIMEOUT, now, out);
                return true;
            }
        }
        return false;
    }

    private void endWait(ActiveRun active, Instant now, Out out) {
        var run = active.run();
        var steps = new ArrayList<>(active.steps());
        // Only the last open step: a failed attempt that was compensated may have left earlier ones open.
        for (int i = steps.size() - 1; i >= 0; i--) {
            if (steps.get(i).outcome() == null) {
                var done = steps.get(i).ended(new Done(Json.of(null)), now);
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
        resume(new ActiveRun(run, active.message(), steps), woken, Start.FIRST, out);
    }
}
