package kontor.pekko.rule;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import kontor.kernel.guard.Brake;
import kontor.kernel.run.BodyWatch;
import kontor.kernel.run.RunHost.End;
import kontor.pekko.PlatformWorkers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the attempts of a rule whose bodies loop or are blocked, and stops the threads that such attempts leave behind. */
final class StalledRuns {
    private static final Logger LOG = LoggerFactory.getLogger(StalledRuns.class);

    /** Code that was only slow reaches its next step in this time, and is not stopped in the middle of its work. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** A run that waits for a step is looked at less often: there may be thousands. */
    private static final int SKIPPED_WHILE_WAITING = 10;

    private final Map<Attempt, Watched> watched = new HashMap<>();
    private long lookedAt = System.nanoTime();

    /** The threads that go on although their attempt is over, by run. Timers remove them. */
    private final Map<String, Thread> leftBehind = new ConcurrentHashMap<>();

    /** The reason to end an attempt whose body does not come to its next step. */
    sealed interface Finding {
        record Stalled(End end) implements Finding {}

        record IgnoresCancellation() implements Finding {}
    }

    private static final class Watched {
        final int steps;
        final BodyWatch watch;
        int skip;

        Watched(Attempt attempt) {
            steps = attempt.steps();
            watch = new BodyWatch(attempt.timeout() == null ? BodyWatch.LIMIT : null, PekkoRunHost.class);
        }
    }

    /** Returns whether a look at all attempts is due. Nudges pile up while an actor is held up, and then count as one. */
    boolean beginLook() {
        if (System.nanoTime() - lookedAt < BodyWatch.LOOK.toNanos() * 9 / 10) {
            return false;
        }
        lookedAt = System.nanoTime();
        return true;
    }

    /** Returns null if the attempt may go on. */
    @Nullable
    Finding look(Attempt attempt, Thread thread) {
        var one = watched.get(attempt);
        if (one == null || one.steps != attempt.steps()) {
            watched.put(attempt, new Watched(attempt));
            return null;
        }
        if (one.skip-- > 0) {
            return null;
        }
        var end = one.watch.after(thread.getStackTrace(), mayRun(thread));
        if (one.watch.looks() == 0) {
            one.skip = SKIPPED_WHILE_WAITING;
            return null;
        }
        if (attempt.course() == Attempt.Course.CANCEL && one.watch.looks() >= GRACE.dividedBy(BodyWatch.LOOK)) {
            return new Finding.IgnoresCancellation();
        }
        return end == null || PlatformWorkers.isDebugged() ? null : new Finding.Stalled(end);
    }

    /** Drops an attempt, through which its parked thread, and so its release, would stay reachable. */
    void forget(Attempt attempt) {
        watched.remove(attempt);
    }

    private static boolean mayRun(Thread thread) {
        return thread.getState() == Thread.State.RUNNABLE;
    }

    /** Notes an attempt that was ended from outside its thread. */
    void leave(String run, Thread thread) {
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

    @Nullable
    Thread leftBehindBy(String run) {
        return leftBehind.get(run);
    }

    boolean hasLeftAny() {
        return !leftBehind.isEmpty();
    }

    /**
     * Waits while the run's last attempt still computes, or until this one is over, too. Otherwise a loop that cannot be
     * stopped would take another processor with each retry.
     */
    static void awaitEarlier(@Nullable Thread earlier, Attempt attempt) {
        while (earlier != null && attempt.timeout() != null && mayRun(earlier) && !attempt.isOver()) {
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }
}
