package kontor.store.embedded.sqlite;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.ProgressHandler;

/** A connection with its prepared statements, used by one thread at a time. */
public final class SqlConnection implements AutoCloseable {
    private static final int MAX_DYNAMIC_STATEMENTS = 256;
    /** Steps of SQLite's machine between two looks at the clock: some milliseconds. */
    private static final int STEPS_PER_DEADLINE_CHECK = 100_000;

    private final Connection connection;
    private final Map<String, PreparedStatement> fixed = new HashMap<>();
    // Statements whose text depends on what users ask for: bounded, the one used longest ago goes.
    private final LinkedHashMap<String, PreparedStatement> dynamic = new LinkedHashMap<>(64, 0.75f, true);

    private @Nullable CallbackFunction callbacks;
    private @Nullable LoggedStatements recording;
    private volatile long deadline = System.nanoTime() + Long.MAX_VALUE / 2;

    public SqlConnection(Connection connection) {
        this.connection = connection;
    }

    /** Makes a value of a row. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Gives up, with SQLITE_INTERRUPT, whatever runs past the deadline of {@link #setDeadline}. */
    void enforceDeadline() throws SQLException {
        ProgressHandler.setHandler(connection, STEPS_PER_DEADLINE_CHECK, new ProgressHandler() {
            @Override
            protected int progress() {
                return System.nanoTime() - deadline > 0 ? 1 : 0;
            }
        });
    }

    /** How many milliseconds it waits for a lock before it gives up with SQLITE_BUSY. */
    public void setBusyTimeout(int millis) throws SQLException {
        exec("PRAGMA busy_timeout = " + millis);
    }

    /** When what is asked now must be answered, as {@link System#nanoTime}. */
    public void setDeadline(long nanos) {
        deadline = nanos;
    }

    /** Returns the connection's callback function, emptied for the next query. */
    public CallbackFunction resetCallbacks() throws SQLException {
        if (callbacks == null) {
            callbacks = new CallbackFunction();
            Function.create(connection, CallbackFunction.NAME, callbacks, 2, Function.FLAG_DETERMINISTIC);
        }
        callbacks.clear();
        return callbacks;
    }

    private PreparedStatement prepared(String sql) throws SQLException {
        var statement = fixed.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            fixed.put(sql, statement);
        }
        return statement;
    }

    private PreparedStatement dynamic(String sql) throws SQLException {
        var statement = dynamic.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            dynamic.put(sql, statement);
            if (dynamic.size() > MAX_DYNAMIC_STATEMENTS) {
                var oldest = dynamic.pollFirstEntry();
                if (oldest != null) {
                    oldest.getValue().close();
                }
            }
        }
        return statement;
    }

    /** Changes rows; answers how many. */
    public long update(String sql, @Nullable Object... values) throws SQLException {
        var statement = prepared(sql);
        bind(statement, values);
        long changed = statement.executeLargeUpdate();
        if (recording != null && changed > 0) {
            recording.add(sql, values);
        }
        return changed;
    }

    /** From now on {@link #update} notes its statements there; null ends that. */
    public void recordInto(@Nullable LoggedStatements into) {
        recording = into;
    }

    /** Rows of one of the store's own queries. */
    public <T> List<T> list(String sql, RowReader<T> reader, @Nullable Object... values) throws SQLException {
        return list(prepared(sql), reader, values);
    }

    /** Rows of a query that somebody composed. */
    public <T> List<T> listDynamic(String sql, RowReader<T> reader, List<? extends @Nullable Object> values) throws SQLException {
        return list(dynamic(sql), reader, values.toArray());
    }

    /** Takes values one after the other. */
    @FunctionalInterface
    public interface RowSink<T> {
        /** Whether it takes more. */
        boolean add(T value);
    }

    /** Reads the rows of a query that somebody composed until no more are taken. */
    public <T> void readWhile(String sql, RowReader<T> reader, RowSink<T> sink, List<? extends @Nullable Object> values)
            throws SQLException {
        var statement = dynamic(sql);
        bind(statement, values.toArray());
        try (var rows = statement.executeQuery()) {
            while (rows.next() && sink.add(reader.read(rows))) {
                // Goes on.
            }
        }
    }

    /** Does something with each row. */
    @FunctionalInterface
    public interface RowVisitor {
        void visit(ResultSet row) throws SQLException;
    }

    /** Visits the rows of a query that somebody composed, one after the other. */
    public void forEachRow(String sql, RowVisitor visitor, List<? extends @Nullable Object> values) throws SQLException {
        var statement = dynamic(sql);
        bind(statement, values.toArray());
        try (var rows = statement.executeQuery()) {
            while (rows.next()) {
                visitor.visit(rows);
            }
        }
    }

    private static <T> List<T> list(PreparedStatement statement, RowReader<T> reader, @Nullable Object... values)
            throws SQLException {
        bind(statement, values);
        try (var rows = statement.executeQuery()) {
            var result = new ArrayList<T>();
            while (rows.next()) {
                result.add(reader.read(rows));
            }
            return result;
        }
    }

    /** The first row, if there is one. */
    public <T> Optional<T> first(String sql, RowReader<T> reader, @Nullable Object... values) throws SQLException {
        var statement = prepared(sql);
        bind(statement, values);
        try (var rows = statement.executeQuery()) {
            return rows.next() ? Optional.of(reader.read(rows)) : Optional.empty();
        }
    }

    /** A number, 0 when there is no row. */
    public long number(String sql, @Nullable Object... values) throws SQLException {
        return first(sql, row -> row.getLong(1), values).orElse(0L);
    }

    private static void bind(PreparedStatement statement, @Nullable Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            var value = values[i];
            switch (value) {
                case null -> statement.setNull(i + 1, 0);
                case String text -> statement.setString(i + 1, text);
                case Long number -> statement.setLong(i + 1, number);
                case Integer number -> statement.setInt(i + 1, number);
                case Double number -> statement.setDouble(i + 1, number);
                case byte[] bytes -> statement.setBytes(i + 1, bytes);
                default -> throw new IllegalArgumentException("cannot be stored: " + value.getClass());
            }
        }
    }

    /** Runs SQL that is run again and again and answers nothing: begin, commit. */
    public void execPrepared(String sql) throws SQLException {
        prepared(sql).execute();
    }

    /** Runs SQL that answers nothing. */
    public void exec(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Runs SQL to its end that works row by row, although it answers nothing. */
    public void execToCompletion(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    /** Prepares all statements again: the driver closes one that has failed. */
    public void closeStatements() throws SQLException {
        for (var statement : fixed.values()) {
            statement.close();
        }
        for (var statement : dynamic.values()) {
            statement.close();
        }
        fixed.clear();
        dynamic.clear();
    }

    @Override
    public void close() throws SQLException {
        closeStatements();
        connection.close();
    }
}
