package kontor.store.cassandra.shard;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import kontor.kernel.message.Ids;
import kontor.kernel.where.WaitAddress;
import kontor.store.cassandra.log.CqlChange;
import kontor.store.cassandra.log.CqlChange.Cell;

/**
 * Plans the rows by which a message finds a shard's waits: a partition of {@code k_wait} for each address, and one for
 * the forms of each type. They need no table of their own, so the keyspace still serves nodes that know no addresses.
 */
final class WaitAddresses {
    private final int shard;

    /** The slots in use, by digest. The lowest is reused, so an address has no more tombstones than it had waits at once. */
    private final Map<Long, BitSet> taken = new HashMap<>();

    private final Set<List<String>> writtenForms = new HashSet<>();
    private final List<CqlChange> unwritten = new ArrayList<>();

    WaitAddresses(int shard) {
        this.shard = shard;
    }

    // No message type begins with one of these characters.
    static String partition(long digest) {
        return "#" + Long.toHexString(digest);
    }

    static String formsOf(String type) {
        return "?" + type;
    }

    /** Loads a row that is in the table. */
    void load(long digest, int slot) {
        slots(digest).set(slot);
    }

    private BitSet slots(long digest) {
        return taken.computeIfAbsent(digest, _ -> new BitSet());
    }

    /** Lists a form for good: a business has few, and no shard knows whether another still uses one. */
    private void addForm(String type, String form) {
        if (writtenForms.add(List.of(type, form))) {
            // All shards write the same row, whose place is the form's hash.
            var hash = ByteBuffer.wrap(Ids.digest(form));
            put(ShardTables.waitKey(formsOf(type), hash.getInt(), hash.getInt()), ShardTables.utf8(form));
        }
    }

    /** Adds a wait, and returns its slot. */
    int add(String type, WaitAddress address, byte[] body) {
        addForm(type, address.form());
        long digest = address.digest();
        int slot = slots(digest).nextClearBit(0);
        slots(digest).set(slot);
        put(ShardTables.waitKey(partition(digest), shard, slot), body);
        return slot;
    }

    private void put(List<Cell> key, byte[] body) {
        unwritten.add(CqlChange.insert(ShardTables.WAIT, key, List.of(CqlChange.cell("body", body))));
    }

    void remove(long digest, int slot) {
        var left = Objects.requireNonNull(taken.get(digest));
        left.clear(slot);
        var key = ShardTables.waitKey(partition(digest), shard, slot);
        if (left.isEmpty()) {
            taken.remove(digest);
            // A tombstone for the shard's whole range lets the next compaction drop those of its single rows.
            key = key.subList(0, 2);
        }
        unwritten.add(CqlChange.delete(ShardTables.WAIT, key));
    }

    void flush(List<CqlChange> changes) {
        changes.addAll(unwritten);
        unwritten.clear();
    }
}
