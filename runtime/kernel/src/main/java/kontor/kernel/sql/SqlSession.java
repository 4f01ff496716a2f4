package kontor.kernel.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.Nullable;

/** One use of a connection, without auto-commit. Another thread may stop it; no commit begins after that. */
public final class SqlSession {
    /** The state of a cancelled statement. */
    private static final String CANCELLED = "57014";

    private final Connection connection;
    private final Dialect dialect;
    private volatile @Nullable Statement executing;
    private volatile boolean stopped;
    private volatile boolean committing;
    private volatile boolean broken;
    private volatile boolean changed;
    private volatile boolean readOnly;

    /** A call of the driver. */
    @FunctionalInterface
    interface Call<T extends @Nullable Object> {
        T make() throws SQLException;
    }

    public SqlSession(Connection connection, Dialect dialect) {
        this.connection = connection;
        this.dialect = dialect;
    }

    Connection connection() {
        return connection;
    }

    Dialect dialect() {
        return dialect;
    }

    /** Executes a statement so that {@link #stop} can cancel it. */
    <T extends @Nullable Object> T execute(Statement statement, Call<T> call) throws SQLException {
        executing = statement;
        try {
            requireRunning();
            return call.make();
        } finally {
            executing = null;
        }
    }

    void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            execute(statement, () -> statement.execute(sql));
        }
    }

    void requireRunning() throws SQLException {
        if (stopped) {
            throw new SQLException("the step has timed out or was cancelled", CANCELLED);
        }
    }

    void commit() throws SQLException {
        committing = true;
        requireRunning();
        connection.commit();
    }

    void rollback() {
        try {
            connection.rollback();
        } catch (SQLException | RuntimeException e) {
            broken = true;
        }
    }

    /** Cancels the statement that is executing, and refuses further ones. A statement that is just starting needs another call. */
    public void stop() {
        stopped = true;
        var statement = executing;
        try {
            if (statement != null) {
                statement.cancel();
            }
        } catch (SQLException | RuntimeException e) {
            broken = true;
        }
    }

    /** Whether the thread waits for the database's answer to a statement or to the commit. */
    public boolean awaitsAnswer() {
        return committing || executing != null;
    }

    void noteChange() {
        changed = true;
    }

    void noteReadOnly() {
        readOnly = true;
        broken = true;
    }

    /** Whether the server takes no writes. After a failover, a new connection may lead to one that does. */
    public boolean isReadOnly() {
        return readOnly;
    }

    /** Whether a body is known to have changed the schema, the role or another setting. */
    boolean isChanged() {
        return changed;
    }

    /** Whether the connection is lost or in an unknown state, and must not be used again. */
    public boolean isBroken() {
        return broken;
    }
}
