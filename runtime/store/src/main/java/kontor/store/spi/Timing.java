package kontor.store.spi;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** The clocks and timers, which a simulation replaces. They decide when to give up, never whether data is consistent. */
public interface Timing {
    Timing SYSTEM = new Timing() {
        @Override
        public Duration elapsed() {
            return Duration.ofNanos(System.nanoTime());
        }

        @Override
        public Instant now() {
            return Instant.now();
        }

        @Override
        public void pause(Duration time) {
            LockSupport.parkNanos(time.toNanos());
        }

        @Override
        public void later(Duration delay, Runnable action) {
            CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
                    .execute(action);
        }
    };

    /** Returns the time since an arbitrary origin, which never decreases. */
    Duration elapsed();

    Instant now();

    void pause(Duration time);

    /** Runs an action after a delay, on a thread that it may block. */
    void later(Duration delay, Runnable action);

    /** Whether more than a time has passed since a value of {@link #elapsed}. */
    default boolean passed(Duration time, Duration since) {
        return elapsed().minus(since).compareTo(time) > 0;
    }
}
