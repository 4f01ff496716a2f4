package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.rows.RowAccess.Head;
import kontor.store.embedded.sqlite.SqlConnection;

/**
 * Writes the rows of {@code k_shard}. Every record of a shard replaces its row, so a change is only logged, and the last one is
 * written when the table is read or committed.
 */
final class ShardTable {
    private static final String PUT = "INSERT OR REPLACE INTO k_shard(shard, sequence, epoch) VALUES(?, ?, ?)";

    private final SqlConnection db;
    private final Map<Integer, Head> written = new HashMap<>();

    /** The shards whose row is newer in the log than in the table. */
    private final BitSet postponed = new BitSet();

    ShardTable(SqlConnection db) {
        this.db = db;
    }

    Head head(int shard) throws SQLException {
        var known = written.get(shard);
        return known != null
                ? known
                : db.first(
                                "SELECT sequence, epoch FROM k_shard WHERE shard = ?",
                                row -> new Head(row.getLong(1), row.getLong(2)),
                                shard)
                        .orElse(new Head(0, 0));
    }

    void put(int shard, Head head) {
        db.record(PUT, shard, head.sequence(), head.epoch());
        written.put(shard, head);
        postponed.set(shard);
    }

    void catchUp() throws SQLException {
        for (int shard : postponed.stream().toArray()) {
            var head = Objects.requireNonNull(written.get(shard));
            db.updateUnrecorded(PUT, shard, head.sequence(), head.epoch());
        }
        postponed.clear();
    }

    /** Forgets all rows after a rollback, which executes the statements of the log in full. */
    void clear() {
        written.clear();
        postponed.clear();
    }
}
