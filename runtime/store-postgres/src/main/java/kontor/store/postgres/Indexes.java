package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kontor.store.spi.Diagnosis;

/** Compares the indexes that some tables have with those of their nouns' {@code @Indexed} fields, and with each {@link AddedIndex}. */
final class Indexes {
    /** Whether a session is changing the indexes. */
    enum Activity {
        NONE,
        WORKING,
        /** It has been waiting for other transactions for some seconds, and may do so for hours. */
        HELD_UP
    }

    // The server finishes the statement of a node that has ended, so only the server knows what is under way. The lock
    // also shows work by hand, such as REINDEX, but is released before the index is valid. Autovacuum has no user.
    private static final String UNDER_WAY = """
            SELECT pg_stat_clear_snapshot();
            WITH locks AS (SELECT * FROM pg_locks)
            SELECT EXISTS (SELECT FROM locks l WHERE l.pid = a.pid AND waitstart < clock_timestamp() - interval '3 seconds')
            FROM pg_stat_activity a WHERE datname = current_database() AND usesysid IS NOT NULL
              AND (state = 'active' AND starts_with(query, ?) OR pid IN (
                SELECT pid FROM locks JOIN pg_class c ON c.oid = relation WHERE mode = 'ShareUpdateExclusiveLock'
                  AND relnamespace = '{schema}'::regnamespace AND relname = ANY(?::text[])))""";

    private final List<NounTable> tables;
    private final Map<String, String> wanted = new LinkedHashMap<>();
    private final Set<String> unused = new HashSet<>();

    /** Notes which indexes are unused now. One that appears later, or is being built, belongs to a newer release. */
    Indexes(Session session, List<NounTable> tables) throws SQLException {
        this.tables = tables;
        tables.forEach(table -> wanted.putAll(definitions(table)));
        for (var index : AddedIndex.ALL) {
            if (index.hasColumn(session)) {
                wanted.put(index.name(), index.definition());
            }
        }
        unused.addAll(present(session).keySet());
        unused.removeAll(wanted.keySet());
        if (!unused.isEmpty() && activity(session) != Activity.NONE) {
            unused.clear();
        }
    }

    /** Creates the indexes of a table that this transaction has created, and that nobody can be writing to. */
    static void create(Session session, NounTable table) throws SQLException {
        for (var definition : definitions(table).values()) {
            session.update("CREATE INDEX " + definition);
        }
    }

    // Lists are ordered by id last. Without the id in the index, each page would sort all rows that have the value.
    private static Map<String, String> definitions(NounTable table) {
        var definitions = new LinkedHashMap<String, String>();
        for (var column : table.indexed()) {
            var name = "by" + table.number() + "_" + column.name();
            definitions.put(
                    name,
                    ViewChange.quoted(name) + " ON " + table.relation() + "((" + PostgresDialect.indexed(column)
                            + ") NULLS FIRST, id)");
        }
        return definitions;
    }

    private String[] tableNames() {
        return Stream.concat(
                        tables.stream().map(NounTable::name),
                        AddedIndex.ALL.stream().map(AddedIndex::table))
                .toArray(String[]::new);
    }

    /** Returns for each index whether it is valid. */
    private Map<String, Boolean> present(Session session) throws SQLException {
        var present = new HashMap<String, Boolean>();
        session.query(
                        """
                        SELECT i.relname, indisvalid
                        FROM pg_index JOIN pg_class i ON i.oid = indexrelid JOIN pg_class t ON t.oid = indrelid
                        WHERE t.relnamespace = '{schema}'::regnamespace AND t.relname = ANY(?::text[])
                          AND (i.relname = ANY(?::text[])
                            OR starts_with(i.relname, 'by' || substring(t.relname FROM '[0-9]+') || '_'))""",
                        row -> Map.entry(row.getString(1), row.getBoolean(2)),
                        tableNames(),
                        wanted.keySet().toArray(String[]::new))
                .forEach(index -> present.put(index.getKey(), index.getValue()));
        return present;
    }

    /** Returns the statement to run next, outside a transaction, provided that there is no {@link #activity}. */
    Optional<String> next(Session session) throws SQLException {
        var present = present(session);
        var statements = new ArrayList<String>();
        wanted.forEach((name, definition) -> {
            var isValid = present.get(name);
            if (isValid == null) {
                statements.add("CREATE INDEX CONCURRENTLY " + definition);
            } else if (!isValid) {
                statements.add(drop(name));
            }
        });
        unused.retainAll(present.keySet());
        unused.forEach(name -> statements.add(drop(name)));
        return statements.stream().findFirst().map(statement -> label(session) + statement);
    }

    private static String drop(String name) {
        return "DROP INDEX CONCURRENTLY IF EXISTS {schema}." + ViewChange.quoted(name);
    }

    private static String label(Session session) {
        return "/* indexes of " + session.quotedSchema() + " */ ";
    }

    /** Says what any session is doing to these tables' indexes. */
    Activity activity(Session session) throws SQLException {
        return underWay(session, tableNames());
    }

    /** Says what any node is doing to the store's indexes, and what anyone is doing to those of these tables. */
    static Activity underWay(Session session, String... tables) throws SQLException {
        var heldUp = session.query(UNDER_WAY, row -> row.getBoolean(1), label(session), tables);
        return heldUp.isEmpty() ? Activity.NONE : heldUp.contains(true) ? Activity.HELD_UP : Activity.WORKING;
    }

    /** Names the indexes that cannot be used yet to {@code ./kontor doctor}. */
    static Optional<Diagnosis> examine(Session session) throws SQLException {
        var invalid = session.query(
                "SELECT relname FROM pg_index JOIN pg_class i ON i.oid = indexrelid"
                        + " WHERE relnamespace = '{schema}'::regnamespace AND NOT indisvalid ORDER BY 1",
                row -> row.getString(1));
        return invalid.isEmpty()
                ? Optional.empty()
                : Optional.of(Diagnosis.note(
                        ServerChecks.CHECK,
                        "queries are slower until these indexes are complete: " + String.join(", ", invalid),
                        "a running node completes them, and logs KON-3810 if it cannot"));
    }
}
