package kontor.pekko.rule;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import kontor.kernel.guard.Brake;
import kontor.kernel.run.AttemptTimeout;
import kontor.kernel.run.OwnCode;
import kontor.kernel.run.OwnCode.Ending;
import kontor.kernel.run.StepRecord;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Executes the body of a step beside its run's thread, which waits. The thread is virtual, because an interrupt then also ends a
 * read from a socket. It inherits the run's context class loader.
 */
final class BodyThread {
    private static final Logger LOG = LoggerFactory.getLogger(BodyThread.class);

    /** The next attempt waits no longer for a body that nothing stops. */
    private static final Duration GIVEN_UP = Duration.ofSeconds(30);

    private final OwnCode code;
    private final Thread thread;
    private final CompletableFuture<Ending> ending = new CompletableFuture<>();
    private final CompletableFuture<Void> exited = new CompletableFuture<>();
    private final CompletableFuture<Void> gone;

    /** Why the body was interrupted; null while it was not. */
    private volatile @Nullable Ending interruption;

    private volatile long lastBeat = System.nanoTime();
    private volatile boolean isSaving;

    /** Makes the record of a long step durable. */
    @FunctionalInterface
    interface Saver {
        void save(StepRecord step) throws InterruptedException;
    }

    /** Prepares a body; {@code gone} is completed once its thread has ended, or was given up. */
    BodyThread(OwnCode code, CompletableFuture<Void> gone, Saver saver) {
        code.progress().reportTo(step -> reported(step, saver));
        this.code = code;
        this.gone = gone;
        var logContext = MDC.getCopyOfContextMap();
        this.thread = Thread.ofVirtual().name(code.title()).unstarted(() -> execute(logContext));
    }

    // A slow store is not the body's silence.
    private void reported(@Nullable StepRecord step, Saver saver) throws InterruptedException {
        try {
            if (step != null) {
                isSaving = true;
                saver.save(step);
            }
        } finally {
            lastBeat = System.nanoTime();
            isSaving &= step == null;
        }
    }

    private void execute(@Nullable Map<String, String> logContext) {
        try {
            if (logContext != null) {
                MDC.setContextMap(logContext);
            }
            var ended = interruption == null ? code.execute() : null;
            var reason = interruption;
            // A result counts even if it is late: the effect has happened.
            ending.complete(reason == null || ended instanceof Ending.Returned ? ended : reason);
        } finally {
            exited.complete(null);
            gone.complete(null);
            ending.complete(new Ending.Failed(Code.STEP_FAILED.id(), code.title() + " ended without a result"));
        }
    }

    /** Starts the body, and waits for its end, or for the end of its grace. */
    Ending await() {
        long began = System.nanoTime();
        lastBeat = began;
        thread.start();
        while (!ending.isDone() && interruption == null) {
            long now = System.nanoTime();
            long untilTimeout = left(code.timeout(), now - began);
            long untilSilence = left(code.heartbeat(), isSaving ? 0 : now - lastBeat);
            long wait = Math.min(untilTimeout, untilSilence);
            if (wait <= 0) {
                interrupt(untilTimeout <= 0 ? code.timedOut() : code.silent());
            }
            if (wait <= 0 || wait == Long.MAX_VALUE) {
                break;
            }
            ending.thenApply(_ -> true)
                    .completeOnTimeout(false, wait, TimeUnit.NANOSECONDS)
                    .join();
        }
        return ending.join();
    }

    private static long left(@Nullable Duration limit, long passed) {
        return limit == null ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.convert(limit) - passed;
    }

    /** Interrupts the body, because its run was cancelled or its attempt is over. */
    void interrupt() {
        interrupt(new Ending.Failed(Code.STEP_FAILED.id(), code.title() + " was interrupted"));
    }

    private synchronized void interrupt(Ending reason) {
        if (interruption != null || gone.isDone()) {
            return;
        }
        interruption = reason;
        // Not on the caller's thread, which may be an actor's: an interrupt closes channels, and that can block.
        Thread.startVirtualThread(() -> code.interrupt(thread::interrupt));
        // If the body does not end by itself, its loops are stopped, and its run goes on without it.
        CompletableFuture.delayedExecutor(AttemptTimeout.GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> stop(reason));
        var _ = gone.completeOnTimeout(null, GIVEN_UP.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void stop(Ending reason) {
        var stack = thread.getStackTrace();
        if (ending.complete(reason) && stack.length > 0) {
            LOG.warn(
                    "a step of run {} is still running after its interrupt, at {}; it is abandoned",
                    code.run(),
                    stack[0]);
            if (Brake.mayStop(stack)) {
                Brake.apply(thread);
                thread.interrupt();
                var _ = exited.thenRun(() -> Brake.release(thread));
            }
        }
    }
}
