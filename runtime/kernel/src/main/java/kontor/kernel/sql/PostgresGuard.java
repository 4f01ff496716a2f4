package kontor.kernel.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Has PostgreSQL itself keep a body from committing, and from taking the table of keys out of reach. */
final class PostgresGuard {
    private static final String UNKNOWN_SETTING = "kontor.only_api_sql_commits";

    /** A commit executes the query of a cursor that is to outlive it. This query fails, so the commit rolls back. */
    static final String FORBID_COMMIT =
            "declare kontor_guard no scroll cursor with hold for select current_setting('" + UNKNOWN_SETTING + "')";

    private static final String SETTINGS =
            "select current_setting('session_authorization'), current_setting('role'), current_setting('search_path')";

    private PostgresGuard() {}

    static boolean isRefusedCommit(Throwable failure) {
        return failure instanceof SQLException
                && String.valueOf(failure.getMessage()).contains(UNKNOWN_SETTING);
    }

    /**
     * Allows the commit, and makes a call with the connection's own role and search path. Those of the body then apply again, because
     * deferred triggers may depend on them.
     */
    static <T> T afterBody(SqlSession session, SqlSession.Call<T> call) throws SQLException {
        var settings = settings(
                session,
                "close all; " + SETTINGS + "; set local session authorization default; set local role to default;"
                        + " set local search_path to default; " + SETTINGS);
        var result = call.make();
        if (!settings.getFirst().equals(settings.getLast())) {
            try (var restore = session.connection()
                    .prepareStatement(
                            "select set_config('session_authorization', ?, true), set_config('role', ?, true), set_config('search_path', ?, true)")) {
                for (int i = 0; i < settings.getFirst().size(); i++) {
                    restore.setString(i + 1, settings.getFirst().get(i));
                }
                session.execute(restore, restore::execute);
            }
        }
        return result;
    }

    private static List<List<String>> settings(SqlSession session, String statements) throws SQLException {
        var found = new ArrayList<List<String>>();
        try (var statement = session.connection().createStatement()) {
            boolean hasRows = session.execute(statement, () -> statement.execute(statements));
            for (; hasRows || statement.getUpdateCount() >= 0; hasRows = statement.getMoreResults()) {
                if (hasRows) {
                    try (var row = statement.getResultSet()) {
                        row.next();
                        found.add(List.of(row.getString(1), row.getString(2), row.getString(3)));
                    }
                }
            }
        }
        return found;
    }
}
