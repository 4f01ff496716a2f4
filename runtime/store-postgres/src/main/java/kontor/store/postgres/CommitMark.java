package kontor.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The number that a commit has left in a row of {@code commit_mark}. PostgreSQL loses only the end of its log, so a database that has the
 * mark also has that commit and all that it could see.
 *
 * @param transaction the id of the commit's transaction
 * @param unseenFrom the first transaction that had not begun or ended when the mark was written, as in {@code pg_snapshot}
 * @param open the earlier transactions that had not ended
 */
record CommitMark(UUID row, long number, long transaction, long unseenFrom, Set<Long> open) {
    /** The columns that {@link #read} takes. */
    static final String COLUMNS = "id, number, pg_current_xact_id()::text, pg_current_snapshot()::text";

    /** The expression for the next transaction of the server. */
    static final String NEXT = "pg_snapshot_xmax(pg_current_snapshot())::text::bigint";
    /** The expression for the transaction that has written a row. A row has only the lower 32 bits of its id. */
    static final String WRITER = "(" + NEXT + " - ((" + NEXT + " - xmin::text::bigint) & 4294967295))";

    static CommitMark read(ResultSet row) throws SQLException {
        var snapshot = row.getString(4).split(":", -1);
        return new CommitMark(
                UUID.fromString(row.getString(1)),
                row.getLong(2),
                Long.parseLong(row.getString(3)),
                Long.parseLong(snapshot[1]),
                Arrays.stream(snapshot[2].split(",", -1))
                        .filter(id -> !id.isEmpty())
                        .map(Long::valueOf)
                        .collect(Collectors.toSet()));
    }

    /** Whether every database that has this mark also has a transaction. */
    boolean covers(long other) {
        return other == transaction || (other < unseenFrom && !open.contains(other));
    }
}
