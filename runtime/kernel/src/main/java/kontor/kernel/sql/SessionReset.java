package kontor.kernel.sql;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that no step sees what an earlier one has left in its session: settings, variables, temporary tables and locks. A function can
 * change those, so the statements of a body do not show it.
 */
public final class SessionReset {
    private static final int PATIENCE_MILLIS = 2_000;

    private SessionReset() {}

    /**
     * Returns whether a connection is as good as new. Otherwise it must be closed.
     *
     * @param isolation the level that the connection was opened with, as a constant of {@link Connection}; null for the database's own
     */
    public static boolean cleans(SqlSession session, @Nullable Integer isolation) {
        if (session.isBroken() || session.isChanged()) {
            return false;
        }
        try {
            return switch (session.dialect()) {
                case POSTGRESQL -> discardsAll(session.connection(), isolation);
                case H2 -> hasNoRows(session, "select 1 from information_schema.session_state");
                case SQLITE -> hasNoRows(session, "select 1 from sqlite_temp_master");
                // These have no statement that resets a session, or shows all its state.
                case MYSQL, SQL_SERVER, ORACLE, OTHER -> false;
            };
        } catch (SQLException | RuntimeException e) {
            return false;
        }
    }

    private static boolean discardsAll(Connection connection, @Nullable Integer isolation) throws SQLException {
        // The step is decided, and must not wait for a server that has gone silent since.
        int timeout = connection.getNetworkTimeout();
        connection.setNetworkTimeout(Runnable::run, PATIENCE_MILLIS);
        connection.setAutoCommit(true);
        try (var statement = connection.createStatement()) {
            statement.execute("discard all");
        }
        if (isolation != null) {
            connection.setTransactionIsolation(isolation);
        }
        connection.setAutoCommit(false);
        connection.setNetworkTimeout(Runnable::run, timeout);
        return true;
    }

    private static boolean hasNoRows(SqlSession session, String query) throws SQLException {
        try (var statement = session.connection().createStatement();
                var rows = statement.executeQuery(query)) {
            return !rows.next();
        } finally {
            session.rollback();
        }
    }
}
