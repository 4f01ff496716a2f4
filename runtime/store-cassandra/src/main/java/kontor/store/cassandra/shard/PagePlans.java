package kontor.store.cassandra.shard;

import java.util.HashMap;
import java.util.Map;
import kontor.kernel.backend.PageCounts;
import kontor.kernel.run.RunRecord;

/** Plans the counts of open, completed and failed runs for the pages of {@code each} steps. */
public final class PagePlans {
    private final Slots slots;
    private final Map<Long, PageCounts> found = new HashMap<>();

    /** Decodes the columns of a page's row. */
    public static PageCounts counts(long n, long m) {
        return new PageCounts((int) n, (int) (m >> Integer.SIZE), (int) m);
    }

    PagePlans(Slots slots) {
        this.slots = slots;
    }

    /** Begins a batch, with the counts of pages that have no open run and may get one again. */
    void begin(Map<Long, PageCounts> counts) {
        found.clear();
        found.putAll(counts);
    }

    boolean isOpen(long position) {
        return slots.has(SlotKind.PAGE, Long.toString(position));
    }

    void started(CachedRun run) {
        put(run, of(run).plus(run.run, 1));
    }

    void moved(CachedRun run, RunRecord before) {
        put(run, of(run).plus(before, -1).plus(run.run, 1));
    }

    private PageCounts of(CachedRun run) {
        var name = Long.toString(run.position);
        return slots.has(SlotKind.PAGE, name)
                ? counts(slots.n(SlotKind.PAGE, name), slots.m(SlotKind.PAGE, name))
                : found.getOrDefault(run.position, PageCounts.NONE);
    }

    private void put(CachedRun run, PageCounts counts) {
        var name = Long.toString(run.position);
        found.put(run.position, counts);
        if (counts.open() > 0) {
            var body = slots.has(SlotKind.PAGE, name) ? null : ShardTables.utf8(run.type);
            slots.put(
                    SlotKind.PAGE,
                    name,
                    counts.open(),
                    (long) counts.completed() << Integer.SIZE | counts.failed(),
                    body);
        } else {
            slots.remove(SlotKind.PAGE, name);
        }
    }
}
