package kontor.kernel.guard;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The port to the threads that execute a business's code for a {@link Guard}. Each task gets a platform thread at once. */
public interface Workers extends Executor {
    /** Waits for the end of a task, and returns whether it came in this time. */
    boolean endsWithin(CountDownLatch ended, Duration time);

    /** Returns how a worker is doing; null if a debugger may be holding it. */
    @Nullable
    Sign look(Thread worker);

    StackTraceElement[] stack(Thread worker);

    void interrupt(Thread worker);

    /**
     * A look at a worker.
     *
     * @param mayRun whether it, or the holder of the lock that it waits for, needs only a processor to go on
     * @param processorNanos the processor time that the two have used so far
     */
    record Sign(boolean mayRun, long processorNanos) {}
}
