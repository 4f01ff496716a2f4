package kontor.store.cassandra.shard;

import java.util.HashMap;
import java.util.Map;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;

/** Plans the counts of open, completed and failed runs for the pages of {@code each} steps. */
public final class PagePlans {
    private final Slots slots;
    private final Map<Long, Counts> found = new HashMap<>();

    /**
     * The numbers of a page's runs.
     *
     * @param open runs that have not ended
     * @param completed runs that completed
     * @param failed runs that failed or were cancelled
     */
    public record Counts(int open, int completed, int failed) {
        static final Counts NONE = new Counts(0, 0, 0);

        Counts plus(RunRecord run, int change) {
            var state = run.state();
            if (run.endedWithItsPerson()) {
                return this;
            }
            if (!state.ended()) {
                return new Counts(open + change, completed, failed);
            }
            return state == RunState.COMPLETED
                    ? new Counts(open, completed + change, failed)
                    : new Counts(open, completed, failed + change);
        }

        /** Returns the column m of the page's row. */
        long packed() {
            return (long) completed << Integer.SIZE | failed;
        }

        public static Counts of(long n, long m) {
            return new Counts((int) n, (int) (m >> Integer.SIZE), (int) m);
        }
    }

    PagePlans(Slots slots) {
        this.slots = slots;
    }

    /** Begins a batch, with the counts of pages that have no open run and may get one again. */
    void begin(Map<Long, Counts> counts) {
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

    private Counts of(CachedRun run) {
        var name = Long.toString(run.position);
        return slots.has(SlotKind.PAGE, name)
                ? Counts.of(slots.n(SlotKind.PAGE, name), slots.m(SlotKind.PAGE, name))
                : found.getOrDefault(run.position, Counts.NONE);
    }

    private void put(CachedRun run, Counts counts) {
        var name = Long.toString(run.position);
        found.put(run.position, counts);
        if (counts.open() > 0) {
            var body = slots.has(SlotKind.PAGE, name) ? null : ShardTables.utf8(run.type);
            slots.put(SlotKind.PAGE, name, counts.open(), counts.packed(), body);
        } else {
            slots.remove(SlotKind.PAGE, name);
        }
    }
}
