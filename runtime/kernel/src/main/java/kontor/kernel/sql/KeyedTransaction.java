package kontor.kernel.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a transaction that commits at most once. It inserts its key before the body, and adds the result after
 * it. Attempts therefore queue at the key, and those after a commit only read the result.
 */
public final class KeyedTransaction {
    /** H2's error for a statement that needs an administrator. */
    private static final int H2_NOT_ADMIN = 90040;

    /** MySQL's warning that a rollback has left the changes of a table without transactions. */
    private static final int MYSQL_INCOMPLETE_ROLLBACK = 1196;

    private final SqlSession session;
    private final StepTable table;
    private final Key key;
    private boolean hasWritten;
    /** The last failure of a statement, which the body may have caught. */
    private @Nullable SQLException failure;
    /** Set once the transaction is known to have lost its key. */
    private @Nullable SQLException lost;

    /**
     * The identity of a transaction.
     *
     * @param expires when its row may be deleted
     * @param mayHaveExpired whether an attempt that may have committed is so old that its row may be gone
     * @param doubt is kept true while an attempt may have committed without this one knowing
     * @param timeout the longest that an attempt takes
     */
    public record Key(String text, Instant expires, boolean mayHaveExpired, AtomicBoolean doubt, Duration timeout) {}

    private KeyedTransaction(SqlSession session, StepTable table, Key key) {
        this.session = session;
        this.table = table;
        this.key = key;
    }

    /** Returns the result of the attempt that has committed: this one or an earlier one. */
    public static String execute(SqlSession session, StepTable table, Key key, SqlWork<String> body) throws Exception {
        try {
            var attempt = new KeyedTransaction(session, new StepTable(table.name(), session.dialect()), key);
            var earlier = attempt.claim(true);
            var result = earlier.isPresent() ? earlier.get() : attempt.commit(body);
            attempt.sync();
            return result;
        } finally {
            session.rollback();
        }
    }

    /** Inserts the key, or returns the result that is stored under it. Databases report a duplicate differently, so any failure looks. */
    private Optional<String> claim(boolean mayCreate) throws SQLException {
        try {
            table.insert(session, key.text(), key.expires(), key.timeout());
            return Optional.empty();
        } catch (SQLException refused) {
            rollBackAfter(refused);
            if (table.isReadable(session)) {
                var row = table.find(session, key.text());
                if (row.isPresent()) {
                    return Optional.of(resultOf(row.get()));
                }
            } else if (mayCreate) {
                create();
            }
            if (!mayCreate) {
                throw table.unusable(refused);
            }
            return claim(false);
        }
    }

    private void create() throws SQLException {
        try {
            table.create(session);
        } catch (SQLException refused) {
            rollBackAfter(refused);
            // Another node may have been first.
            if (!table.isReadable(session)) {
                throw table.unusable(refused);
            }
        }
    }

    /** Throws the failure unless it is about the table. */
    private void rollBackAfter(SQLException refused) throws SQLException {
        session.rollback();
        session.requireRunning();
        if (session.dialect().isReadOnly(refused)) {
            session.noteReadOnly();
        }
        if (session.isBroken() || session.dialect().isConflict(refused)) {
            throw refused;
        }
    }

    private String resultOf(StepTable.Row row) {
        if (row.result() == null) {
            throw new KontorException(
                    Code.SQL_OUTCOME_UNKNOWN,
                    "an attempt has committed in the middle of its body, as a procedure may, and then failed."
                            + " Take back what it wrote, delete the row with the step_key '" + key.text() + "' from "
                            + table.name() + ", and retry the run");
        }
        return row.result();
    }

    private String commit(SqlWork<String> body) throws Exception {
        if (key.mayHaveExpired()) {
            throw new KontorException(
                    Code.SQL_OUTCOME_UNKNOWN,
                    "an earlier attempt may have committed, and is older than the rows that " + table.name()
                            + " keeps. Look at the database. If it has not, retry the run with a longer keep; otherwise cancel it");
        }
        key.doubt().set(false);
        try {
            var result = BodyConnection.lend(session, this::executeForBody, body);
            complete(result);
            return commitWith(result);
        } catch (Exception e) {
            if (!key.doubt().get()) {
                requireRolledBack(e);
            }
            throw PostgresGuard.isRefusedCommit(e) ? triedToCommit() : e;
        }
    }

    private static KontorException triedToCommit() {
        return BodyConnection.endsTransaction("has tried to commit");
    }

    /** Rolls back, and asks the database whether that has taken everything back. A refusal or a retry would otherwise hide what is left. */
    private void requireRolledBack(Exception cause) {
        session.rollback();
        try {
            if (!session.isBroken() && session.dialect() == Dialect.MYSQL && hasWarning(MYSQL_INCOMPLETE_ROLLBACK)) {
                throw new KontorException(
                        Code.SQL_OUTCOME_UNKNOWN,
                        "the body has written to a table without transactions, such as one of MyISAM, and then failed, so the rollback"
                                + " has left those rows. Take them back, convert the table to InnoDB, and retry the run. The failure: "
                                + cause.getMessage());
            }
            if (!session.isBroken()) {
                table.find(session, key.text()).ifPresent(this::resultOf);
            }
        } catch (SQLException e) {
            // The next attempt looks for the key again.
        }
    }

    private boolean hasWarning(int code) throws SQLException {
        try (var statement = session.connection().createStatement();
                var warnings = statement.executeQuery("show warnings")) {
            while (warnings.next()) {
                if (warnings.getInt("Code") == code) {
                    return true;
                }
            }
            return false;
        }
    }

    private void complete(String result) throws SQLException {
        try {
            if (lost != null || !table.complete(session, key.text(), result)) {
                throw lostKey();
            }
        } catch (SQLException e) {
            session.requireRunning();
            // The class of states for a missing table or right.
            if (lost == null && String.valueOf(e.getSQLState()).startsWith("42")) {
                throw table.unusable(e);
            }
            throw failure == null ? e : caught(failure);
        }
    }

    private String commitWith(String result) throws SQLException {
        key.doubt().set(true);
        try {
            session.commit();
        } catch (SQLException e) {
            // A database that still answers has refused the commit. Otherwise only its answer may be lost.
            session.rollback();
            key.doubt().set(session.isBroken());
            throw e;
        }
        return result;
    }

    // PostgreSQL would answer the commit with a rollback.
    private static SQLException caught(SQLException failure) {
        return new SQLException(
                "the body has caught an error after which the database rolls the transaction back; let it through, or"
                        + " go back to a savepoint. The error: " + failure.getMessage(),
                failure.getSQLState(),
                failure);
    }

    private SQLException lostKey() {
        if (lost == null) {
            lost = new SQLException("the transaction was rolled back in the middle of its body", failure);
        }
        return lost;
    }

    private @Nullable Object executeForBody(List<StatementKind> kinds, SqlSession.Call<@Nullable Object> call)
            throws SQLException {
        // After some errors SQLite has rolled back, and would commit each further statement by itself.
        if (lost != null || (failure != null && session.dialect() == Dialect.SQLITE && !holdsKey())) {
            throw lostKey();
        }
        var commits = kinds.contains(StatementKind.DEFINES)
                && session.connection().getMetaData().dataDefinitionCausesTransactionCommit();
        for (var kind : kinds) {
            if (commits && hasWritten && kind == StatementKind.DEFINES) {
                throw new KontorException(
                        Code.SQL_MISUSED,
                        "the body changes the schema after it has written, and this database would commit there; so"
                                + " everything was rolled back. Put create, alter and drop first");
            }
            hasWritten |= kind == StatementKind.WRITES || kind == StatementKind.UNKNOWN;
        }
        try {
            return commits ? withoutKey(call) : call.make();
        } catch (SQLException e) {
            if (PostgresGuard.isRefusedCommit(e)) {
                throw triedToCommit();
            }
            // Each later statement only says that the transaction is aborted.
            failure = failure != null && "25P02".equals(e.getSQLState()) ? failure : e;
            throw e;
        }
    }

    private boolean holdsKey() throws SQLException {
        return table.find(session, key.text())
                .filter(row -> row.result() == null)
                .isPresent();
    }

    /** Executes a definition that commits, before the body's first write. It must not commit the key. */
    private @Nullable Object withoutKey(SqlSession.Call<@Nullable Object> definition) throws SQLException {
        session.connection().rollback();
        try {
            return definition.make();
        } finally {
            try {
                table.insert(session, key.text(), key.expires(), key.timeout());
            } catch (SQLException e) {
                lost = new SQLException("another attempt has taken the key", "40001", e);
            }
        }
    }

    // H2 writes a commit up to half a second later, and never syncs it.
    private void sync() throws SQLException {
        if (session.dialect() == Dialect.H2) {
            try (var statement = session.connection().createStatement()) {
                statement.execute("checkpoint sync");
            } catch (SQLException e) {
                if (e.getErrorCode() != H2_NOT_ADMIN) {
                    throw e;
                }
            }
        }
    }
}
