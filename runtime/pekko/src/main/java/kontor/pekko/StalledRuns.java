package kontor.pekko;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.guard.Brake;
import kontor.kernel.run.BodyWatch;
import kontor.pekko.RunExecutor.Execution;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the attempts of a shard whose bodies loop or are blocked, and stops the threads that such attempts leave behind. */
final class StalledRuns {
    private static final Logger LOG = LoggerFactory.getLogger(StalledRuns.class);

    /** Code that was only slow reaches its next step in this time, and is not stopped in the middle of its work. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** A run that waits for a step is looked at less often: there may be thousands. */
    private static final int SKIPPED_WHILE_WAITING = 10;

    private Map<Execution, Watched> watched = Map.of();
    private long lastLook = System.nanoTime();

    /** The threads that go on although their attempt is over, by run. */
    private final Map<String, Thread> leftBehind = new ConcurrentHashMap<>();

    private static final class Watched {
        final int steps;
        final BodyWatch watch;
        int skip;

        Watched(Execution execution) {
            steps = execution.steps;
            watch = new BodyWatch(execution.timeout == null ? BodyWatch.LIMIT : null, PekkoRunHost.class);
        }
    }

    /** Is called by the shard actor at each nudge. Nudges pile up while it is held up, and then count as one. */
    void look(Collection<Execution> executions) {
        if (System.nanoTime() - lastLook < BodyWatch.LOOK.toNanos() * 9 / 10) {
            return;
        }
        lastLook = System.nanoTime();
        var next = new HashMap<Execution, Watched>();
        for (var execution : executions) {
            var known = watched.get(execution);
            if (known == null || known.steps != execution.steps) {
                next.put(execution, new Watched(execution));
            } else {
                next.put(execution, known);
                look(execution, known);
            }
        }
        watched = next;
    }

    private void look(Execution execution, Watched one) {
        var host = execution.host;
        var thread = execution.thread;
        if (host == null || thread == null || execution.over || one.skip-- > 0) {
            return;
        }
        var end = one.watch.after(thread.getStackTrace(), mayRun(thread));
        if (one.watch.looks() == 0) {
            one.skip = SKIPPED_WHILE_WAITING;
        } else if (execution.cancelled && one.watch.looks() >= GRACE.dividedBy(BodyWatch.LOOK)) {
            host.cancelStalled();
        } else if (end != null && !PlatformWorkers.isDebugged()) {
            host.endStalled(end);
        }
    }

    private static boolean mayRun(Thread thread) {
        return thread.getState() == Thread.State.RUNNABLE;
    }

    /** Notes an attempt that was ended from outside its thread. */
    void leave(Execution execution) {
        var thread = execution.thread;
        if (thread == null) {
            return;
        }
        var run = execution.run;
        leftBehind.put(run, thread);
        afterGrace(() -> stop(run, thread));
    }

    private void stop(String run, Thread thread) {
        var stack = thread.getStackTrace();
        // A step is never interrupted, even while it computes: its call may be on its way to a partner.
        if (new BodyWatch(null, PekkoRunHost.class).isAuthors(stack, false) && Brake.mayStop(stack)) {
            LOG.warn(
                    "the code of run {} is still running after its attempt has ended, at {}; it is stopped",
                    run,
                    stack[0]);
            Brake.apply(thread);
            thread.interrupt();
        }
        forgetOnceStill(run, thread);
    }

    private void forgetOnceStill(String run, Thread thread) {
        if (mayRun(thread)) {
            afterGrace(() -> forgetOnceStill(run, thread));
        } else {
            leftBehind.remove(run, thread);
        }
    }

    // Not by the actor system's scheduler, which may stop first.
    private static void afterGrace(Runnable action) {
        CompletableFuture.delayedExecutor(GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .execute(action);
    }

    /**
     * Waits while the run's last attempt still computes, or until this one is over, too. Otherwise a loop that cannot be
     * stopped would take another processor with each retry.
     */
    void awaitEarlier(Execution execution) {
        var earlier = leftBehind.isEmpty() ? null : leftBehind.get(execution.run);
        if (earlier != null && execution.timeout != null) {
            while (mayRun(earlier) && !execution.over) {
                LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
            }
        }
    }
}
