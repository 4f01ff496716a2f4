package kontor.store.cassandra.shard;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import kontor.store.cassandra.log.CqlChange;

/**
 * Records in {@code k_has} which partitions of a list have rows, so that readers can skip the others. An index row is
 * written once for each ownership of the shard, not for each row of the list.
 */
final class BucketIndex {
    private static final int MAX_CACHED = 10_000;

    private final Set<IndexRow> recorded = new HashSet<>();
    private final List<CqlChange> pending = new ArrayList<>();

    private record IndexRow(String list, long bucket, int slot) {}

    void add(String list, long bucket, int slot) {
        if (recorded.size() >= MAX_CACHED) {
            recorded.clear();
        }
        if (recorded.add(new IndexRow(list, bucket, slot))) {
            pending.add(CqlChange.insert(
                    ShardTables.HAS,
                    List.of(
                            CqlChange.cell("what", list),
                            CqlChange.cell("bucket", bucket),
                            CqlChange.cell("slot", slot)),
                    List.of()));
        }
    }

    /** Clears the cache, because pruning may have deleted old index rows from the table. */
    void clearCache() {
        recorded.clear();
    }

    void flush(List<CqlChange> changes) {
        changes.addAll(pending);
        pending.clear();
    }
}
