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
import java.util.OptionalLong;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.ProgressHandler;

/** A connection with its prepared statements, used by one thread at a time. */
public final class SqlConnection implements AutoCloseable {
    private static final int MAX_DYNAMIC_STATEMENTS = 256;
    /** Steps of SQLite's virtual machine: this many take some tens of microseconds. */
    private static final int STEPS_PER_DEADLINE_CHECK = 1_000;

    private final Connection connection;
    private final Map<String, PreparedStatement> fixed = new HashMap<>();
    // Statements whose text depends on a user's query. The least recently used one is evicted.
    private final LinkedHashMap<String, PreparedStatement> dynamic = new LinkedHashMap<>(64, 0.75f, true);

    private @Nullable CallbackFunction callbacks;
    private @Nullable LoggedStatements recording;
    private @Nullable StepCounter counter;
    private long stepsTaken;
    private OptionalLong rowsUntil = OptionalLong.empty();
    private volatile long deadline = System.nanoTime() + Long.MAX_VALUE / 2;

    public SqlConnection(Connection connection) {
        this.connection = connection;
    }

    /** Maps a row to a value. */
    @FunctionalInterface
    public interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Aborts any statement with SQLITE_INTERRUPT that runs past the time given to {@link #setDeadline}. */
    void enforceDeadline() throws SQLException {
        int steps = counter == null ? STEPS_PER_DEADLINE_CHECK : StepCounter.RESOLUTION;
        ProgressHandler.setHandler(connection, steps, new ProgressHandler() {
            @Override
            protected int progress() {
                stepsTaken += steps;
                if (counter != null) {
                    counter.advance();
                }
                return System.nanoTime() - deadline > 0 ? 1 : 0;
            }
        });
    }

    // A connection has only one progress handler.
    void countWith(StepCounter steps) throws SQLException {
        counter = steps;
        enforceDeadline();
    }

    /** Returns the steps that SQLite's virtual machine has taken, to within a thousand for each statement. */
    public long steps() {
        return stepsTaken;
    }

    /** Sets how long a statement waits for a lock before it fails with SQLITE_BUSY. */
    public void setBusyTimeout(int millis) throws SQLException {
        exec("PRAGMA busy_timeout = " + millis);
    }

    /** Sets the deadline of the current read, as a value of {@link System#nanoTime}. */
    public void setDeadline(long nanos) {
        deadline = nanos;
    }

    /** Reads that pass their results on by themselves. */
    public interface Reads {
        void run() throws SQLException;
    }

    /** Not an exception, because reads take those for their own failure. */
    private static final class OutOfTime extends Error {
        private static final long serialVersionUID = 1;

        OutOfTime() {
            super(null, null, false, false);
        }
    }

    /**
     * Abandons reads at the first row after a value of {@link System#nanoTime}, and returns whether they have finished. Unlike a
     * {@linkplain #setDeadline deadline}, it costs nothing while SQLite works, and does not end a statement that is slow to find a row.
     */
    public boolean readsBefore(long nanos, Reads reads) throws SQLException {
        rowsUntil = OptionalLong.of(nanos);
        try {
            requireTime();
            reads.run();
            return true;
        } catch (OutOfTime _) {
            return false;
        } finally {
            rowsUntil = OptionalLong.empty();
        }
    }

    private void requireTime() {
        if (rowsUntil.isPresent() && System.nanoTime() - rowsUntil.getAsLong() > 0) {
            throw new OutOfTime();
        }
    }

    private boolean next(ResultSet rows) throws SQLException {
        requireTime();
        return rows.next();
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

    private void count(String sql) {
        if (counter != null) {
            counter.executing(sql);
        }
    }

    private PreparedStatement prepared(String sql) throws SQLException {
        count(sql);
        var statement = fixed.get(sql);
        if (statement == null) {
            statement = connection.prepareStatement(sql);
            fixed.put(sql, statement);
        }
        return statement;
    }

    private PreparedStatement dynamic(String sql) throws SQLException {
        count(sql);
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

    /** Changes rows, and returns how many. */
    public long update(String sql, @Nullable Object... values) throws SQLException {
        long changed = updateUnrecorded(sql, values);
        if (changed > 0) {
            record(sql, values);
        }
        return changed;
    }

    /** Records a statement that changes rows, without executing it. */
    public void record(String sql, @Nullable Object... values) {
        if (recording != null) {
            recording.add(sql, values);
        }
    }

    /** Executes a statement that was {@linkplain #record recorded} earlier, and returns the number of changed rows. */
    public long updateUnrecorded(String sql, @Nullable Object... values) throws SQLException {
        var statement = prepared(sql);
        bind(statement, values);
        return statement.executeLargeUpdate();
    }

    /** Makes {@link #update} and {@link #exec} record their statements, until this is called with null. */
    public void recordInto(@Nullable LoggedStatements into) {
        recording = into;
    }

    /** Returns the rows of one of the store's fixed queries. */
    public <T> List<T> list(String sql, RowReader<T> reader, @Nullable Object... values) throws SQLException {
        return list(prepared(sql), reader, values);
    }

    /** Returns the rows of a dynamic query: one whose text depends on a user's request. */
    public <T> List<T> listDynamic(String sql, RowReader<T> reader, List<? extends @Nullable Object> values)
            throws SQLException {
        return list(dynamic(sql), reader, values.toArray());
    }

    /** Passes the rows of a dynamic query to a taker for as long as it returns true, and returns how often it did. */
    public int readWhile(Sql sql, RowReader<Boolean> taker) throws SQLException {
        var statement = dynamic(sql.text());
        bind(statement, sql.values().toArray());
        int taken = 0;
        try (var rows = statement.executeQuery()) {
            while (next(rows) && taker.read(rows)) {
                taken++;
            }
        }
        return taken;
    }

    @FunctionalInterface
    public interface RowVisitor {
        void visit(ResultSet row) throws SQLException;
    }

    /** Visits each row of a dynamic query. */
    public void forEachRow(String sql, RowVisitor visitor, List<? extends @Nullable Object> values)
            throws SQLException {
        var statement = dynamic(sql);
        bind(statement, values.toArray());
        try (var rows = statement.executeQuery()) {
            while (next(rows)) {
                visitor.visit(rows);
            }
        }
    }

    private <T> List<T> list(PreparedStatement statement, RowReader<T> reader, @Nullable Object... values)
            throws SQLException {
        bind(statement, values);
        try (var rows = statement.executeQuery()) {
            var result = new ArrayList<T>();
            while (next(rows)) {
                result.add(reader.read(rows));
            }
            return result;
        }
    }

    /** Returns the first row, if there is one. */
    public <T> Optional<T> first(String sql, RowReader<T> reader, @Nullable Object... values) throws SQLException {
        var statement = prepared(sql);
        bind(statement, values);
        try (var rows = statement.executeQuery()) {
            return next(rows) ? Optional.of(reader.read(rows)) : Optional.empty();
        }
    }

    /** Returns the number in the first column of the first row, or 0 if there is no row. */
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

    /** Executes a frequent statement without a result, such as BEGIN or COMMIT. */
    public void execPrepared(String sql) throws SQLException {
        prepared(sql).execute();
    }

    /** Executes a statement without a result. */
    public void exec(String sql) throws SQLException {
        count(sql);
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
        if (recording != null) {
            recording.add(sql, new Object[0]);
        }
    }

    /** Executes a statement that has no result but works row by row, and steps it to its end. */
    public void execToCompletion(String sql) throws SQLException {
        count(sql);
        try (var statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    /** Closes all statements, so that they are prepared again. This is needed because the driver closes a statement that has failed. */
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
