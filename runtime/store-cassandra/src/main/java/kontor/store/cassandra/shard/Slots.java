package kontor.store.cassandra.shard;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kontor.store.cassandra.log.CqlChange;
import kontor.store.cassandra.log.CqlChange.Cell;
import org.jspecify.annotations.Nullable;

/**
 * A shard's own rows, in {@code k_shard}. They are added and removed constantly, and each tombstone would slow down
 * every recovery until Cassandra purges it. So a removed row is emptied instead of deleted, and the next row of its
 * kind reuses the slot: the table has about as many rows as were ever in use at once.
 *
 * <p>All changes of a row before {@link #flush} become one write.
 */
final class Slots {
    private static final int SPARE = 64;

    private final int shard;
    private final Map<SlotKind, Group> groups = new EnumMap<>(SlotKind.class);
    private final Map<Key, Slot> dirty = new LinkedHashMap<>();

    /** A row as it is read from the table. An empty name marks a free slot. */
    record LoadedRow(int slot, String name, long n, long m) {}

    /** The rows of one kind. */
    private static final class Group {
        final Map<String, Slot> byName = new HashMap<>();
        final BitSet taken = new BitSet();
        final BitSet inTable = new BitSet();
    }

    private record Key(SlotKind kind, int slot) {}

    private static final class Slot {
        final String name;
        final int slot;
        long n;
        long m;
        /** A body that is not written yet. Written bodies are not cached. */
        byte @Nullable [] body;

        boolean removed;
        private boolean written;
        private long writtenN;
        private long writtenM;

        Slot(String name, int slot, long n, long m) {
            this.name = name;
            this.slot = slot;
            this.n = n;
            this.m = m;
        }

        boolean isWritten() {
            return written && body == null && n == writtenN && m == writtenM;
        }

        Slot written() {
            written = true;
            body = null;
            writtenN = n;
            writtenM = m;
            return this;
        }
    }

    Slots(int shard) {
        this.shard = shard;
        for (var kind : SlotKind.values()) {
            groups.put(kind, new Group());
        }
    }

    private Group group(SlotKind kind) {
        return java.util.Objects.requireNonNull(groups.get(kind), kind.name());
    }

    /** Loads a row that is in the table. */
    void load(SlotKind kind, LoadedRow row) {
        var group = group(kind);
        group.inTable.set(row.slot());
        if (!row.name().isEmpty()) {
            group.taken.set(row.slot());
            group.byName.put(row.name(), new Slot(row.name(), row.slot(), row.n(), row.m()).written());
        }
    }

    boolean has(SlotKind kind, String name) {
        return group(kind).byName.containsKey(name);
    }

    /** Returns the names of a kind's rows. */
    Set<String> names(SlotKind kind) {
        return group(kind).byName.keySet();
    }

    /** Returns a row's column n, or 0 if there is no such row. */
    long n(SlotKind kind, String name) {
        var entry = group(kind).byName.get(name);
        return entry == null ? 0 : entry.n;
    }

    /** Returns a row's column m, or 0 if there is no such row. */
    long m(SlotKind kind, String name) {
        var entry = group(kind).byName.get(name);
        return entry == null ? 0 : entry.m;
    }

    void put(SlotKind kind, String name, long n, long m) {
        put(kind, name, n, m, null);
    }

    /** Puts a row. A null body leaves the existing body unchanged. */
    void put(SlotKind kind, String name, long n, long m, byte @Nullable [] body) {
        var group = group(kind);
        var entry = group.byName.get(name);
        if (entry == null) {
            entry = new Slot(name, group.taken.nextClearBit(0), n, m);
            group.taken.set(entry.slot);
            group.byName.put(name, entry);
        }
        entry.n = n;
        entry.m = m;
        entry.body = body == null ? entry.body : body;
        dirty.put(new Key(kind, entry.slot), entry);
    }

    void remove(SlotKind kind, String name) {
        var group = group(kind);
        var entry = group.byName.remove(name);
        if (entry != null) {
            entry.removed = true;
            group.taken.clear(entry.slot);
            dirty.put(new Key(kind, entry.slot), entry);
        }
    }

    /** Adds the accumulated changes to a list. */
    void flush(List<CqlChange> changes) {
        dirty.forEach((place, entry) -> {
            var group = group(place.kind());
            var key = List.of(
                    CqlChange.cell("shard", shard),
                    CqlChange.cell("kind", place.kind().code),
                    CqlChange.cell("slot", place.slot()));
            if (entry.isWritten() && !entry.removed) {
                // The row has returned to its stored values.
                return;
            }
            if (!entry.removed) {
                changes.add(CqlChange.insert(ShardTables.SHARD, key, cells(place.kind(), entry)));
                group.inTable.set(place.slot());
                entry.written();
            } else if (group.inTable.get(place.slot())) {
                changes.add(emptied(place, group, key));
            }
        });
        dirty.clear();
    }

    private static List<Cell> cells(SlotKind kind, Slot entry) {
        var cells = new ArrayList<>(List.of(
                CqlChange.cell("name", entry.name), CqlChange.cell("n", entry.n), CqlChange.cell("m", entry.m)));
        if (kind.hasBody && entry.body != null) {
            cells.add(CqlChange.cell("body", entry.body));
        }
        return cells;
    }

    private static CqlChange emptied(Key place, Group group, List<Cell> key) {
        // A slot far beyond the number in use is really deleted.
        if (place.slot() > 2 * group.byName.size() + SPARE) {
            group.inTable.clear(place.slot());
            return CqlChange.delete(ShardTables.SHARD, key);
        }
        var name = CqlChange.cell("name", "");
        return CqlChange.insert(
                ShardTables.SHARD,
                key,
                place.kind().hasBody ? List.of(name, CqlChange.cell("body", new byte[0])) : List.of(name));
    }
}
