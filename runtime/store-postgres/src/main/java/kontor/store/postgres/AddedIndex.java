package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/**
 * An index of one of the store's own {@link Tables} that a store of the same format may lack. A new store has it at once, and
 * {@link IndexBuild} adds it to an older one. Every query must be right without it.
 *
 * @param column a column that it needs; the index is left out while {@link Adjustments} has not added that
 * @param keys what follows the table's name in {@code CREATE INDEX}
 */
record AddedIndex(String name, String table, String column, String keys) {
    /** So many positions share a key of {@code message_holders}, which PostgreSQL then stores once. */
    static final int BLOCK = 128;

    // A query in the order of the sum cannot walk the primary key instead, whatever the statistics say.
    static final List<AddedIndex> SUBJECTS = List.of(
            new AddedIndex("message_about", "message", "about", "(about, (position + 0)) WHERE about IS NOT NULL"),
            new AddedIndex("message_holders", "message", "holders", "(type, holders, (position / " + BLOCK + "))"),
            new AddedIndex("run_row", "run", "row_key", "(row_key, (position + 0)) WHERE is_row"));

    private static final AddedIndex STEPS =
            new AddedIndex("event_step", "event", "run", "(run, step) WHERE version > " + Events.UNINDEXED);

    // A run that completes without a pause never enters it.
    private static final AddedIndex STATES_OF_RULES = new AddedIndex(
            "run_rule_state", "run", "rule", "(rule, state, position) WHERE state NOT IN ('COMPLETED', 'RUNNING')");

    static final List<AddedIndex> ALL =
            Stream.concat(SUBJECTS.stream(), Stream.of(STEPS, STATES_OF_RULES)).toList();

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
