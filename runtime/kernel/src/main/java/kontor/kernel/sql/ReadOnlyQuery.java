package kontor.kernel.sql;

import java.sql.SQLException;
import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** A body that only reads. Not every database enforces that, so its transaction is always rolled back. */
public final class ReadOnlyQuery {
    /** The state of a write in a read-only transaction. */
    private static final String READ_ONLY = "25006";

    private ReadOnlyQuery() {}

    public static <T> T execute(SqlSession session, SqlWork<T> body) throws Exception {
        try {
            setReadOnly(session, true);
            return BodyConnection.lend(session, ReadOnlyQuery::read, body);
        } finally {
            session.rollback();
            if (!session.isBroken()) {
                setReadOnly(session, false);
            }
        }
    }

    // SQLite's driver changes the flag only before a connection is opened.
    private static void setReadOnly(SqlSession session, boolean only) throws SQLException {
        if (session.dialect() == Dialect.SQLITE) {
            try (var statement = session.connection().createStatement()) {
                statement.execute("pragma query_only = " + only);
            }
        } else {
            session.connection().setReadOnly(only);
        }
    }

    private static @Nullable Object read(List<StatementKind> kinds, SqlSession.Call<@Nullable Object> call)
            throws SQLException {
        if (kinds.contains(StatementKind.WRITES) || kinds.contains(StatementKind.DEFINES)) {
            throw writes();
        }
        try {
            return call.make();
        } catch (SQLException e) {
            if (READ_ONLY.equals(e.getSQLState())) {
                throw writes();
            }
            throw e;
        }
    }

    private static KontorException writes() {
        return new KontorException(
                Code.SQL_MISUSED, "the body of a query writes, but query(...) is read-only; use transaction(...)");
    }
}
