package kontor.kernel.shard.scheduling;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The heap that the shards of one node may use for runs, in estimated bytes. A rule may use as much as remains free. So one slow rule
 * takes half, two take a third each, and there is always room for another.
 */
public final class RunMemory {
    private final Budget loaded;
    private final Budget queued;

    /** The part of a budget that one rule uses. */
    public record Share(long limit, AtomicLong total, AtomicLong own) {
        void add(long bytes) {
            total.addAndGet(bytes);
            own.addAndGet(bytes);
        }

        long used() {
            return own.get();
        }

        long free() {
            return limit - total.get();
        }

        public boolean isFull() {
            return used() >= free();
        }
    }

    private record Budget(long limit, AtomicLong total, Map<String, Share> shares) {
        Budget(long limit) {
            this(limit, new AtomicLong(), new ConcurrentHashMap<>());
        }

        Share of(String rule) {
            return shares.computeIfAbsent(rule, _ -> new Share(limit, total, new AtomicLong()));
        }
    }

    /** Creates the budgets for whole runs, and for the ids of those that wait in the store. */
    public RunMemory(long loaded, long queued) {
        this.loaded = new Budget(loaded);
        this.queued = new Budget(queued);
    }

    /** Returns the budgets for a heap of this size. */
    public static RunMemory ofHeap(long bytes) {
        return new RunMemory(bytes / 3, bytes / 3);
    }

    Share loaded(String rule) {
        return loaded.of(rule);
    }

    Share queued(String rule) {
        return queued.of(rule);
    }

    /** Woken runs have a share of their own, because they can be left asleep instead of anything being refused. */
    public Share woken() {
        return queued.of("");
    }

    /** Returns the bytes in use. */
    public long used() {
        return loaded.total.get() + queued.total.get();
    }
}
