package kontor.kernel.sql;

import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * The table in a company's database with a row for each transaction that has committed.
 *
 * @param name an identifier that needs no quotes, with or without a schema
 */
public record StepTable(String name, Dialect dialect) {
    public static final String USUAL_NAME = "kontor_steps";

    private static final int PRUNED_AT_ONCE = 1_000;

    /** A row. Its result is null until the end of its transaction. */
    record Row(@Nullable String result) {}

    /** Returns the statement that creates the table. */
    public String definition() {
        return "create table " + name + " " + dialect.columns();
    }

    /** Whether the table exists and may be read. Ends the current transaction. */
    public boolean isReadable(SqlSession session) {
        try {
            var _ = find(session, "");
            return true;
        } catch (SQLException e) {
            return false;
        } finally {
            session.rollback();
        }
    }

    void create(SqlSession session) throws SQLException {
        session.execute(definition());
        session.connection().commit();
    }

    /** Fails if the table could not be created. Tries nothing in a database that could not take it back. */
    public void tryCreating(SqlSession session) throws SQLException {
        try {
            if (!session.connection().getMetaData().dataDefinitionCausesTransactionCommit()) {
                session.execute(definition());
            }
        } finally {
            session.rollback();
        }
    }

    /** Returns the failure of a statement on this table, with what an administrator has to do. */
    public KontorException unusable(SQLException refused) {
        return new KontorException(
                Code.SQL_TABLE_UNUSABLE,
                "the table " + name + " cannot be used: " + refused.getMessage()
                        + ". The database's user needs select, insert, update and delete on it. Except in PostgreSQL, a body that"
                        + " changes the schema needs the table named with its own. If it is missing: "
                        + definition());
    }

    /**
     * Inserts a key. While another transaction holds it, this waits; if that one commits, this fails.
     *
     * @param idle PostgreSQL ends the transaction if it hears nothing for so long. A node that is frozen or cut off
     *     would otherwise hold the key for hours
     */
    void insert(SqlSession session, String key, Instant expires, Duration idle) throws SQLException {
        var values = dialect == Dialect.POSTGRESQL
                ? "select ?, ? from set_config('idle_in_transaction_session_timeout', ?, true); "
                        + PostgresGuard.FORBID_COMMIT
                : "values (?, ?)";
        try (var insert =
                session.connection().prepareStatement("insert into " + name + " (step_key, expires_at) " + values)) {
            insert.setString(1, key);
            insert.setLong(2, expires.toEpochMilli());
            if (dialect == Dialect.POSTGRESQL) {
                insert.setString(3, Long.toString(Math.min(idle.toMillis(), Integer.MAX_VALUE)));
            }
            session.execute(insert, insert::execute);
        }
    }

    Optional<Row> find(SqlSession session, String key) throws SQLException {
        try (var select =
                session.connection().prepareStatement("select result_json from " + name + " where step_key = ?")) {
            select.setString(1, key);
            try (var rows = session.execute(select, select::executeQuery)) {
                return rows.next() ? Optional.of(new Row(rows.getString(1))) : Optional.empty();
            }
        }
    }

    /** Adds the result to a key. Returns false if the transaction no longer holds the key. */
    boolean complete(SqlSession session, String key, String result) throws SQLException {
        return dialect == Dialect.POSTGRESQL
                ? PostgresGuard.afterBody(session, () -> addResult(session, key, result))
                : addResult(session, key, result);
    }

    private boolean addResult(SqlSession session, String key, String result) throws SQLException {
        try (var update = session.connection()
                .prepareStatement(
                        "update " + name + " set result_json = ? where step_key = ? and result_json is null")) {
            update.setString(1, result);
            update.setString(2, key);
            return session.execute(update, update::executeUpdate) != 0;
        }
    }

    /** Deletes the rows that have expired, whichever store has written them, and returns their number. */
    public int prune(SqlSession session, Instant now) throws SQLException {
        int all = 0;
        try {
            for (int last = PRUNED_AT_ONCE; last == PRUNED_AT_ONCE; all += last) {
                last = pruneSome(session, now);
                session.connection().commit();
            }
            return all;
        } finally {
            session.rollback();
        }
    }

    // By key: a delete that scans the table would lock every row in MySQL.
    private int pruneSome(SqlSession session, Instant now) throws SQLException {
        var keys = new ArrayList<String>();
        var connection = session.connection();
        try (var select = connection.prepareStatement("select step_key from " + name + " where expires_at < ?");
                var delete = connection.prepareStatement("delete from " + name + " where step_key = ?")) {
            select.setMaxRows(PRUNED_AT_ONCE);
            select.setLong(1, now.toEpochMilli());
            try (var rows = session.execute(select, select::executeQuery)) {
                while (rows.next()) {
                    keys.add(rows.getString(1));
                }
            }
            for (var key : keys) {
                delete.setString(1, key);
                delete.addBatch();
            }
            if (!keys.isEmpty()) {
                session.execute(delete, delete::executeBatch);
            }
        }
        return keys.size();
    }
}
