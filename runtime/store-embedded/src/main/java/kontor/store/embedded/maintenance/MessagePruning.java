package kontor.store.embedded.maintenance;

import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import kontor.kernel.run.Retention;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.WriterTables;

/** Deletes old messages with their runs. */
final class MessagePruning {
    private MessagePruning() {}

    /** An old message and the row numbers of its runs. */
    record Candidate(long position, long firstRun, long runs) {}

    /** Returns the messages after a position that can be deleted, as far as a reader can tell. */
    static List<Candidate> candidates(SqlConnection db, long after, Instant before, int limit) throws SQLException {
        // The newest message is retained, because the next position is derived from it.
        return db.list(
                "SELECT position, first_run, runs FROM k_message m WHERE position > ?1 AND accepted < ?2 AND pending IS NULL"
                        + " AND position < (SELECT max(position) FROM k_message) AND " + OVER
                        + " ORDER BY position LIMIT ?4",
                row -> new Candidate(row.getLong(1), row.getLong(2), row.getLong(3)),
                after,
                TimeColumns.of(before),
                TimeColumns.of(Retention.ofFailed(before)),
                limit);
    }

    // Retention.isOver, for all runs of a message.
    private static final String OVER = "NOT EXISTS (SELECT 1 FROM k_run r"
            + " WHERE r.run BETWEEN m.first_run AND m.first_run + m.runs - 1"
            + " AND (r.state NOT IN ('completed', 'failed', 'refused', 'cancelled')"
            + " OR coalesce(r.ended, r.started) >= CASE r.state WHEN 'failed' THEN ?3 ELSE ?2 END))";

    /** Deletes the candidates whose runs are still over: a run may have been retried in the meantime. */
    static long delete(WriterTables tables, List<Candidate> old, Instant before) throws SQLException {
        long gone = 0;
        for (var one : old) {
            long deleted = tables.db.update(
                    "DELETE FROM k_message AS m WHERE position = ?1 AND pending IS NULL AND " + OVER,
                    one.position(),
                    TimeColumns.of(before),
                    TimeColumns.of(Retention.ofFailed(before)));
            if (deleted > 0 && one.runs() > 0) {
                long last = one.firstRun() + one.runs() - 1;
                tables.db.update("DELETE FROM k_step WHERE run BETWEEN ? AND ?", one.firstRun(), last);
                tables.db.update("DELETE FROM k_run WHERE run BETWEEN ? AND ?", one.firstRun(), last);
            }
            gone += deleted;
        }
        if (gone > 0) {
            tables.runs.clearCache();
        }
        return gone;
    }
}
