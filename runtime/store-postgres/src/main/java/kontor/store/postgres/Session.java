package kontor.store.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/**
 * A connection for one piece of work. In a statement, {@code {schema}} stands for the store's schema: nothing relies on a search path,
 * or on any other state of a session. A {@code String} parameter is {@linkplain Texts escaped}, and {@link #text} reads it back.
 *
 * @param opening what is sent in front of the next statement
 */
record Session(Connection connection, String quotedSchema, CommitMarks marks, AtomicReference<String> opening) {
    // JIT would take the cost that disables a kind of scan for a reason to compile.
    private static final String INDEXED =
            "SELECT set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true);";

    /** Makes the rest of a transaction use, for a query with an order, an index that has this order. */
    static final String UNSORTED = INDEXED.replace(";", ", set_config('enable_sort', 'off', true);");

    private record Untyped(String text) {}

    /** Converts the current row of a result. */
    interface Reader<T extends @Nullable Object> {
        T read(ResultSet row) throws SQLException;
    }

    /** Converts the results of those statements that have one. */
    interface Results<T> {
        T read(List<ResultSet> results) throws SQLException;
    }

    /** Creates a session whose transactions leave no marks. */
    Session(Connection connection, String quotedSchema) {
        this(connection, quotedSchema, new CommitMarks());
    }

    Session(Connection connection, String quotedSchema, CommitMarks marks) {
        this(connection, quotedSchema, marks, new AtomicReference<>(""));
    }

    /** Returns a session whose first round trip begins with statements that have neither parameters nor results. */
    Session openedBy(String statements) {
        return new Session(connection, quotedSchema, marks, new AtomicReference<>(statements + ";"));
    }

    /** Returns the text in a column that is not NULL. */
    static String text(ResultSet row, int column) throws SQLException {
        return Texts.unescape(row.getString(column));
    }

    /** Runs one or more statements in one round trip, and returns the rows of the last that has a result. */
    <T> List<T> query(String sql, Reader<T> reader, @Nullable Object... values) throws SQLException {
        return results(sql, values, results -> last(results, reader));
    }

    /** Runs one or more statements in one round trip. */
    <T> T results(Sql sql, Results<T> reader) throws SQLException {
        return results(sql.text(), untyped(sql), reader);
    }

    private <T> T results(String sql, @Nullable Object[] values, Results<T> reader) throws SQLException {
        try (var statement = prepare(sql, values)) {
            var results = new ArrayList<ResultSet>();
            for (var hasRows = statement.execute();
                    hasRows || statement.getUpdateCount() >= 0;
                    hasRows = statement.getMoreResults(Statement.KEEP_CURRENT_RESULT)) {
                if (hasRows) {
                    results.add(statement.getResultSet());
                }
            }
            Failures.refuseUnreplicated(statement);
            return reader.read(results);
        }
    }

    /** Returns the rows of the last result, if there is one. */
    static <T> List<T> last(List<ResultSet> results, Reader<T> reader) throws SQLException {
        var found = new ArrayList<T>();
        while (!results.isEmpty() && results.getLast().next()) {
            found.add(reader.read(results.getLast()));
        }
        return found;
    }

    /** Binds texts without a type, so that they take that of what they are compared with. */
    <T> List<T> query(Sql sql, Reader<T> reader) throws SQLException {
        return query(sql.text(), reader, untyped(sql));
    }

    private static @Nullable Object[] untyped(Sql sql) {
        return sql.values().stream()
                .map(value -> value instanceof String text ? new Untyped(text) : value)
                .toArray();
    }

    /**
     * Runs a query that must use an index, even if its plan is made while the table is small and kept while it grows. It may compare a
     * {@code String} only with text: for a parameter without a type, the driver would end the round trip before the query, and with it
     * the transaction that has the settings.
     */
    <T> List<T> indexed(Sql sql, Reader<T> reader) throws SQLException {
        return query(INDEXED + sql.text(), reader, sql.values().toArray());
    }

    /** Like {@link #indexed}, for rows that have a key. */
    <K, V> Map<K, V> byKey(Sql sql, Reader<Map.Entry<K, V>> reader) throws SQLException {
        return asMap(indexed(sql, reader));
    }

    /** Like {@link #byKey}, for the rows of a noun with these ids. Without sorting, their order leaves the planner only the primary key. */
    <K, V> Map<K, V> byId(String selectFrom, Collection<String> ids, Reader<Map.Entry<K, V>> reader)
            throws SQLException {
        return asMap(ordered(Sql.of(selectFrom, " WHERE id", anyOf(ids), " ORDER BY id"), reader));
    }

    /** Like {@link #indexed}, where several indexes hold a key, and the query names one of them by its order. */
    <T> List<T> ordered(Sql sql, Reader<T> reader) throws SQLException {
        return query(UNSORTED + sql.text(), reader, sql.values().toArray());
    }

    static <K, V> Map<K, V> asMap(List<Map.Entry<K, V>> entries) {
        var found = new HashMap<K, V>();
        entries.forEach(entry -> found.put(entry.getKey(), entry.getValue()));
        return found;
    }

    /** Returns the rest of the condition that a column of text has one of these values. */
    static Sql anyOf(Collection<String> texts) {
        return Sql.of(" = ANY(", Sql.value(texts.toArray(String[]::new)), "::text[])");
    }

    /** Reads a result of any size for as long as the reader says so. It needs a transaction, and may be used once in it. */
    void stream(Sql sql, int perFetch, Reader<Boolean> reader) throws SQLException {
        // The driver's own cursors are prepared statements, which a pooler may lose.
        update(Sql.of("SET LOCAL cursor_tuple_fraction = 1; DECLARE result NO SCROLL CURSOR FOR ", sql));
        try (var statement = connection.createStatement()) {
            for (int read = perFetch; read == perFetch; ) {
                var rows = statement.executeQuery("FETCH " + perFetch + " FROM result");
                read = 0;
                while (rows.next() && reader.read(rows)) {
                    read++;
                }
            }
        }
    }

    int update(Sql sql) throws SQLException {
        return update(sql.text(), untyped(sql));
    }

    <T> Optional<T> first(String sql, Reader<T> reader, @Nullable Object... values) throws SQLException {
        return query(sql, reader, values).stream().findFirst();
    }

    /** Runs one or more statements, and returns the number of rows that the first has changed. */
    int update(String sql, @Nullable Object... values) throws SQLException {
        try (var statement = prepare(sql, values)) {
            statement.execute();
            Failures.refuseUnreplicated(statement);
            return statement.getUpdateCount();
        }
    }

    PreparedStatement prepare(String sql, @Nullable Object... values) throws SQLException {
        var statement = connection.prepareStatement(opening.getAndSet("") + sql.replace("{schema}", quotedSchema));
        for (int i = 0; i < values.length; i++) {
            switch (values[i]) {
                case null -> statement.setNull(i + 1, Types.OTHER);
                case String text -> statement.setString(i + 1, Texts.escape(text));
                case Untyped(var text) -> statement.setObject(i + 1, Texts.escape(text), Types.OTHER);
                case String[] texts -> statement.setObject(i + 1, escaped(texts));
                case Object other -> statement.setObject(i + 1, other);
            }
        }
        return statement;
    }

    private static @Nullable String[] escaped(@Nullable String[] texts) {
        var escaped = new @Nullable String[texts.length];
        for (int i = 0; i < texts.length; i++) {
            var text = texts[i];
            escaped[i] = text == null ? null : Texts.escape(text);
        }
        return escaped;
    }
}
