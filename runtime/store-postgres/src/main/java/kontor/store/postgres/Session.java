package kontor.store.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/**
 * A connection for one piece of work. In a statement, {@code {schema}} stands for the store's schema: nothing relies on a search path,
 * or on any other state of a session. A {@code String} parameter is {@linkplain Texts escaped}, and {@link #text} reads it back.
 */
record Session(Connection connection, String quotedSchema) {
    /** Converts the current row of a result. */
    interface Reader<T extends @Nullable Object> {
        T read(ResultSet row) throws SQLException;
    }

    /** Returns the text in a column that is not NULL. */
    static String text(ResultSet row, int column) throws SQLException {
        return Texts.unescape(row.getString(column));
    }

    <T> List<T> query(String sql, Reader<T> reader, @Nullable Object... values) throws SQLException {
        try (var statement = prepare(sql, values);
                var rows = statement.executeQuery()) {
            var found = new ArrayList<T>();
            while (rows.next()) {
                found.add(reader.read(rows));
            }
            return found;
        }
    }

    <T> List<T> query(Sql sql, Reader<T> reader) throws SQLException {
        return query(sql.text(), reader, sql.values().toArray());
    }

    <T> Optional<T> first(String sql, Reader<T> reader, @Nullable Object... values) throws SQLException {
        return query(sql, reader, values).stream().findFirst();
    }

    /** Runs one or more statements, and returns the number of rows that the first has changed. */
    int update(String sql, @Nullable Object... values) throws SQLException {
        try (var statement = prepare(sql, values)) {
            statement.execute();
            return statement.getUpdateCount();
        }
    }

    PreparedStatement prepare(String sql, @Nullable Object... values) throws SQLException {
        var statement = connection.prepareStatement(sql.replace("{schema}", quotedSchema));
        for (int i = 0; i < values.length; i++) {
            switch (values[i]) {
                case null -> statement.setNull(i + 1, Types.OTHER);
                case String text -> statement.setString(i + 1, Texts.escape(text));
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
