package kontor.node;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import javax.management.NotificationEmitter;
import kontor.kernel.guard.Brake;
import kontor.sdk.spi.Backoff;
import kontor.sdk.spi.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops an application's loops when they are about to fill the heap. Without this, the JVM would spend nearly all its time in garbage
 * collection, or throw an {@link OutOfMemoryError} in a thread of the node.
 */
public final class HeapWatch {
    private static final Logger LOG = LoggerFactory.getLogger(HeapWatch.class);

    /** The share of the old generation, in percent, that objects in use may fill. */
    private static final int FULL = 88;

    /** A heap that grows by less than this part of its size between two looks is large, but is not being filled. */
    private static final int GROWTH = 500;

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));
    private static final long MEGABYTE = 1 << 20;

    private final MemoryPoolMXBean old;
    private final Semaphore crossed = new Semaphore(0);

    private HeapWatch(MemoryPoolMXBean old) {
        this.old = old;
    }

    /** Starts to watch this process's heap. It costs nothing until the heap is nearly full. */
    public static void start() {
        Thread.ofPlatform()
                .daemon()
                .name("heap-watch")
                .start(() -> ManagementFactory.getMemoryPoolMXBeans().stream()
                        // Only the old generation supports a threshold.
                        .filter(pool -> pool.getType() == MemoryType.HEAP && pool.isUsageThresholdSupported())
                        .filter(pool -> pool.getUsage().getMax() > 0)
                        .reduce((_, later) -> later)
                        .ifPresent(pool -> new HeapWatch(pool).watch()));
    }

    private void watch() {
        if (ManagementFactory.getMemoryMXBean() instanceof NotificationEmitter emitter) {
            emitter.addNotificationListener((_, _) -> crossed.release(), null, null);
        }
        old.setUsageThreshold(old.getUsage().getMax() / 100 * FULL);
        try {
            while (!Thread.currentThread().isInterrupted()) {
                crossed.acquire();
                brakeWhileFull();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            Brake.endShortage();
        }
    }

    private void brakeWhileFull() throws InterruptedException {
        var runtime = Runtime.getRuntime();
        int looks = 1;
        long earlier = 0;
        while (isFullOfLiveObjects()) {
            long used = runtime.totalMemory() - runtime.freeMemory();
            if (used - earlier > runtime.maxMemory() / GROWTH) {
                var message =
                        "%s the node's heap of %d MB is nearly full, so code that keeps looping is stopped. Keep less in memory, for example with each, or raise -Xmx"
                                .formatted(Code.HEAP_FULL, runtime.maxMemory() / MEGABYTE);
                Brake.beginShortage(message);
                LOG.warn(message);
                looks = 1;
            } else {
                Brake.endShortage();
                looks++;
            }
            earlier = used;
            Thread.sleep(BACKOFF.pause(looks));
        }
        Brake.endShortage();
    }

    private boolean isFullOfLiveObjects() {
        crossed.drainPermits();
        if (isAboveThreshold()) {
            // The usage includes garbage until the old generation has been collected.
            ManagementFactory.getMemoryMXBean().gc();
        }
        return isAboveThreshold();
    }

    // The pool's own isUsageThresholdExceeded stays true after a collection, until another thread of the JVM has reset
    // its sensor.
    private boolean isAboveThreshold() {
        return old.getUsage().getUsed() >= old.getUsageThreshold();
    }
}
