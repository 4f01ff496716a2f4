package kontor.node;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import jdk.management.VirtualThreadSchedulerMXBean;

/**
 * Sizes the pool of carrier threads. One carrier per core is fastest, because additional ones only wake each other. But
 * virtual threads are not preempted: one long-computing rule per core would stall all requests. So the pool grows while
 * a new thread has to wait, and shrinks once threads start promptly again.
 */
final class Carriers {
    private static final String PARALLELISM = "jdk.virtualThreadScheduler.parallelism";
    private static final AtomicBoolean WATCHED = new AtomicBoolean();
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration LATE = Duration.ofMillis(100);

    /** The node stays responsive with this many long computations at a time. */
    private static final int MAX_EXTRA = 16;

    /** The number of consecutive probes that must start on time before the pool shrinks. */
    private static final int PROBES_BEFORE_SHRINK = 25;

    private final int minSize;
    private final IntConsumer resize;
    private int size;
    private int timelyProbes;

    Carriers(int minSize, IntConsumer resize) {
        this.minSize = minSize;
        this.resize = resize;
        this.size = minSize;
    }

    /** Watches the pool for the rest of the process's life, unless an operator has set its size. */
    static void watch() {
        if (System.getProperty(PARALLELISM) == null && WATCHED.compareAndSet(false, true)) {
            Thread.ofPlatform().daemon().name("kontor-carriers").start(Carriers::probeForever);
        }
    }

    private static void probeForever() {
        var scheduler = ManagementFactory.getPlatformMXBean(VirtualThreadSchedulerMXBean.class);
        var carriers = new Carriers(scheduler.getParallelism(), scheduler::setParallelism);
        var inTime = true;
        try {
            while (true) {
                var started = new CountDownLatch(1);
                Runnable probe = () -> Thread.startVirtualThread(started::countDown);
                if (inTime) {
                    probe.run();
                } else {
                    // The pool adds a carrier when a task enters an empty queue, and a new thread gets another queue.
                    Thread.ofPlatform().daemon().start(probe);
                }
                inTime = started.await(LATE.toMillis(), TimeUnit.MILLISECONDS);
                carriers.probed(inTime);
                if (inTime) {
                    LockSupport.parkNanos(INTERVAL.toNanos());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    void probed(boolean inTime) {
        timelyProbes = inTime ? timelyProbes + 1 : 0;
        int wanted = !inTime
                ? Math.min(2 * size, minSize + MAX_EXTRA)
                : timelyProbes >= PROBES_BEFORE_SHRINK ? minSize : size;
        if (wanted != size) {
            size = wanted;
            resize.accept(wanted);
        }
    }
}
