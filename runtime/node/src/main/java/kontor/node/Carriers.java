package kontor.node;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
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

    /** Enough while threads only start late: under overload, more carriers would not help. */
    private static final int MAX_EXTRA = 16;

    /** The limit while no thread starts at all, because loops that do not end hold every carrier. */
    private static final int MAX_SIZE = 1_024;

    /** The number of consecutive probes that must not have started before the pool grows beyond {@link #MAX_EXTRA}. */
    private static final int PROBES_BEFORE_STARVED = 10;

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
        var unstarted = new AtomicInteger();
        try {
            while (true) {
                var started = new CountDownLatch(1);
                Runnable probe = () -> Thread.startVirtualThread(() -> {
                    unstarted.set(0);
                    started.countDown();
                });
                if (inTime) {
                    probe.run();
                } else {
                    // The pool adds a carrier when a task enters an empty queue, and a new thread gets another queue.
                    Thread.ofPlatform().daemon().start(probe);
                }
                inTime = started.await(LATE.toMillis(), TimeUnit.MILLISECONDS);
                carriers.probed(inTime, inTime ? scheduler.getMountedVirtualThreadCount() : 0);
                if (!inTime && unstarted.incrementAndGet() % PROBES_BEFORE_STARVED == 0) {
                    carriers.starved();
                }
                if (inTime) {
                    LockSupport.parkNanos(INTERVAL.toNanos());
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Notes a probe. The pool does not shrink by the carriers that are {@code held}: they may be held for ever. */
    void probed(boolean inTime, int held) {
        timelyProbes = inTime ? timelyProbes + 1 : 0;
        if (!inTime) {
            resize(Math.max(size, Math.min(2 * size, minSize + MAX_EXTRA)));
        } else if (timelyProbes >= PROBES_BEFORE_SHRINK) {
            resize(Math.min(size, minSize + held));
        }
    }

    /** Notes that no probe has started for a long time. */
    void starved() {
        resize(Math.max(size, Math.min(2 * size, MAX_SIZE)));
    }

    private void resize(int wanted) {
        if (wanted != size) {
            size = wanted;
            resize.accept(wanted);
        }
    }
}
