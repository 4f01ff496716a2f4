package kontor.node.cli;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import kontor.node.cli.CommandLines.Printed;

/** Runs a command in this process, and prints its time and its heap. */
public final class MeasuredCommand {
    private MeasuredCommand() {}

    /** Looks at the heap at an interval of seconds. Each look collects all of it, which takes its time. */
    public static Printed run(String title, int seconds, String... command) {
        var most = new AtomicLong();
        try (var watch = Executors.newSingleThreadScheduledExecutor()) {
            var _ = watch.scheduleWithFixedDelay(
                    () -> most.accumulateAndGet(liveHeap(), Math::max), 0, seconds, TimeUnit.SECONDS);
            long began = System.nanoTime();
            var used = processorTime();
            var printed = CommandLines.kontor(command);
            System.err.printf(
                    "%s: %.1f s, %d s of processor time, at most %d MB of live heap%n",
                    title,
                    (System.nanoTime() - began) / 1e9,
                    processorTime().minus(used).toSeconds(),
                    most.get() >> 20);
            return printed;
        }
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static long liveHeap() {
        System.gc();
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
    }
}
