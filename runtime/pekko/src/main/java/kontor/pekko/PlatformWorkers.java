package kontor.pekko;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import kontor.kernel.guard.Workers;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The workers of a node. They are platform threads, which have a processor time, and hold no carrier when they loop. */
public final class PlatformWorkers implements Workers {
    /** The workers of this process. Idle ones end after a minute. */
    public static final Workers SHARED = new PlatformWorkers(Executors.newCachedThreadPool(threads()));

    /** A new thread for each task, for code whose thread-local values would keep its release loaded. */
    @ApiStatus.Internal
    public static final Workers SINGLE_USE = new PlatformWorkers(Executors.newThreadPerTaskExecutor(threads()));

    /** Almost every call ends within this time, and is not worth a spare thread for the caller's pool. */
    private static final Duration PROMPT = Duration.ofMillis(10);

    private final Executor pool;

    private PlatformWorkers(Executor pool) {
        this.pool = pool;
    }

    private static ThreadFactory threads() {
        return Thread.ofPlatform().daemon().name("kontor-guarded-", 1).factory();
    }

    @Override
    public void execute(Runnable task) {
        pool.execute(task);
    }

    @Override
    public boolean endsWithin(CountDownLatch ended, Duration time) {
        try {
            if (!ended.await(PROMPT.toNanos(), TimeUnit.NANOSECONDS)) {
                // The other actors of the caller's dispatcher get a thread meanwhile.
                ForkJoinPool.managedBlock(new Wait(ended, time.minus(PROMPT)));
            }
            return ended.getCount() == 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for a business's code", e);
        }
    }

    private record Wait(CountDownLatch ended, Duration time) implements ForkJoinPool.ManagedBlocker {
        @Override
        public boolean block() throws InterruptedException {
            var _ = ended.await(time.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        }

        @Override
        public boolean isReleasable() {
            return ended.getCount() == 0;
        }
    }

    @Override
    public @Nullable Sign look(Thread worker) {
        var threads = ManagementFactory.getThreadMXBean();
        var own = threads.getThreadInfo(worker.threadId());
        if (own == null || isDebugged()) {
            return null;
        }
        var holder = own.getLockOwnerId() > 0 ? threads.getThreadInfo(own.getLockOwnerId()) : null;
        var deciding = holder == null ? own : holder;
        return new Sign(
                deciding.getThreadState() == Thread.State.RUNNABLE, threads.getThreadCpuTime(deciding.getThreadId()));
    }

    /** Whether a debugger can attach to this process. Code at a breakpoint must not be given up. */
    @ApiStatus.Internal
    public static boolean isDebugged() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(flag -> flag.startsWith("-agentlib:jdwp"));
    }

    @Override
    public StackTraceElement[] stack(Thread worker) {
        return worker.getStackTrace();
    }

    @Override
    public void interrupt(Thread worker) {
        worker.interrupt();
    }
}
