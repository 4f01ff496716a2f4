package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;

/**
 * An index of one of the store's own {@link Tables} that a store of the same format may lack. A new store has it at once, and
 * {@link IndexBuild} adds it to an older one. Every query must be right without it.
 *
 * @param column a column that it needs; the index is left out while {@link Adjustments} has not added that
 * @param keys what follows the table's name in {@code CREATE INDEX}
 */
record AddedIndex(String name, String table, String column, String keys) {
    static final List<AddedIndex> ALL =
            List.of(new AddedIndex("event_step", "event", "run", " (run, step) WHERE version > " + Events.UNINDEXED));

    String definition() {
        return name + " ON {schema}." + table + keys;
    }

    boolean hasColumn(Session session) throws SQLException {
        return session.first(
                        "SELECT FROM pg_attribute WHERE attrelid = to_regclass('{schema}.' || ?) AND attname = ?",
                        _ -> true,
                        table,
                        column)
                .isPresent();
    }
}
