package kontor.store.cassandra.log;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change of one row, or the deletion of all rows under a key prefix. The entries of a shard's log consist of changes.
 * A change is idempotent: applying it again under the same timestamp has no further effect.
 *
 * @param table the table
 * @param kind the operation
 * @param key the row's full key; for a deletion it may be a prefix that includes the whole partition key
 * @param cells the other columns to write; empty for a deletion
 */
public record CqlChange(String table, Kind kind, List<Cell> key, List<Cell> cells) {
    /** The operation on the row. */
    public enum Kind {
        /** Creates the row if necessary and sets these cells; other cells are unchanged. */
        INSERT,
        /** Sets the cells. A row that was never inserted exists only while it has a cell. */
        UPDATE,
        /** Deletes the row, or all rows under the key. */
        DELETE
    }

    /**
     * A column and its value.
     *
     * @param value text, int, long, double, boolean, {@link java.math.BigDecimal}, {@link java.time.Instant}, byte[] or
     *     a list of floats (a vector); null clears the cell
     */
    public record Cell(String column, @Nullable Object value) {}

    public static CqlChange insert(String table, List<Cell> key, List<Cell> cells) {
        return new CqlChange(table, Kind.INSERT, key, cells);
    }

    public static CqlChange update(String table, List<Cell> key, List<Cell> cells) {
        return new CqlChange(table, Kind.UPDATE, key, cells);
    }

    public static CqlChange delete(String table, List<Cell> key) {
        return new CqlChange(table, Kind.DELETE, key, List.of());
    }

    public static Cell cell(String column, @Nullable Object value) {
        return new Cell(column, value);
    }
}
