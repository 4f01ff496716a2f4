package kontor.store.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** A pool of connections to the store's schema. Work blocks, and is refused with the codes of {@link Failures}. */
final class Database implements AutoCloseable {
    /** Makes the commit wait for the disk and for synchronous standbys, and warn if it stops waiting, whatever the server's defaults are. */
    private static final String DURABLY = "SELECT set_config('client_min_messages', 'warning', true),"
            + " CASE WHEN current_setting('synchronous_commit') IN ('off', 'local')"
            + " THEN set_config('synchronous_commit', 'on', true) END";

    // The server ends the transaction of a frozen node, whose locks others may be waiting for.
    private static final String WRITING = "BEGIN ISOLATION LEVEL READ COMMITTED;"
            + " SET LOCAL idle_in_transaction_session_timeout = '10s'; " + DURABLY;
    private static final String SNAPSHOT = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;"
            + " SET LOCAL idle_in_transaction_session_timeout = '60s'; SET LOCAL statement_timeout = '30s';";

    private static final int MOST_STALLS = 3;

    private final PostgresSettings settings;
    private final Pools.Pool pool;
    private final AtomicBoolean closed = new AtomicBoolean();
    private final CommitMarks marks;

    /** How the queries of a snapshot are planned. */
    enum Plans {
        /** Each time, for the values of their parameters. */
        CUSTOM(" SET LOCAL jit = off; SET LOCAL plan_cache_mode = force_custom_plan"),
        /** Once for a connection. This is for queries that leave the planner no choice, and take less time than their planning. */
        GENERIC(" SET LOCAL plan_cache_mode = force_generic_plan");

        private final String opening;

        Plans(String settings) {
            opening = SNAPSHOT + settings;
        }
    }

    /** Work with a connection. */
    interface Work<T extends @Nullable Object> {
        T with(Session session) throws SQLException;
    }

    /** See {@link Pools#open}. */
    Database(PostgresSettings settings, String purpose, int connections) {
        this(settings, purpose, connections, new CommitMarks());
    }

    /** Creates a pool that shares its marks with another, so that neither writes once a commit of the other is lost. */
    Database(PostgresSettings settings, String purpose, int connections, CommitMarks marks) {
        this(settings, settings.pools().open(settings, purpose, 1, connections), marks);
    }

    private Database(PostgresSettings settings, Pools.Pool pool, CommitMarks marks) {
        this.settings = settings;
        this.pool = pool;
        this.marks = marks;
    }

    static Database forReads(PostgresSettings settings) {
        var pool = settings.pools()
                .open(
                        settings,
                        "reads",
                        ConnectionBudget.FEWEST_READS,
                        settings.budget().reads());
        return new Database(settings, pool, new CommitMarks());
    }

    static Database forKeys(PostgresSettings settings, CommitMarks marks) {
        return new Database(settings, settings.pools().forKeys(settings), marks);
    }

    static Database forLeases(PostgresSettings settings, CommitMarks marks) {
        return new Database(settings, settings.pools().forLeases(settings), marks);
    }

    boolean hasIdleConnection() {
        return pool.hasIdle();
    }

    /** Returns how many callers are waiting for a connection. */
    int waiters() {
        return pool.source().getHikariPoolMXBean().getThreadsAwaitingConnection();
    }

    PostgresSettings settings() {
        return settings;
    }

    CommitMarks marks() {
        return marks;
    }

    /** Runs work in which each statement is a transaction of its own. */
    <T extends @Nullable Object> T read(Work<T> work) {
        try {
            return attempt(work);
        } catch (SQLException e) {
            throw Failures.of(e, settings);
        }
    }

    /** Like {@link #read}, for a caller that tells PostgreSQL's errors apart. */
    <T extends @Nullable Object> T attempt(Work<T> work) throws SQLException {
        if (closed.get()) {
            throw new KontorException(Code.STORE_CLOSED, "the store is closed");
        }
        marks.refuseIfLost();
        try (var connection = pool.source().getConnection()) {
            try {
                return explained(new Session(connection, '"' + settings.schema() + '"', marks), work);
            } catch (SQLException e) {
                if (Set.of(Failures.READ_ONLY, Failures.OTHER_STORE, Failures.IDLE_TOO_LONG)
                        .contains(Failures.state(e))) {
                    // The session has ended, or the address may lead to the right server next time.
                    pool.source().evictConnection(connection);
                }
                throw e;
            }
        }
    }

    // A statement may be refused because a mark, a table or a column is lost.
    private <T extends @Nullable Object> T explained(Session session, Work<T> work) throws SQLException {
        try {
            return work.with(session);
        } catch (SQLException e) {
            if (!Failures.isOutage(e) && !Failures.isLocked(e)) {
                marks.check(session);
            }
            throw e;
        }
    }

    /** Runs reads that see one state of the database. */
    <T extends @Nullable Object> T snapshot(Work<T> work) {
        return snapshot(Plans.CUSTOM, work);
    }

    <T extends @Nullable Object> T snapshot(Plans plans, Work<T> work) {
        return read(session -> within(session.openedBy(plans.opening), reading -> {
            var result = work.with(reading);
            reading.update("COMMIT");
            return result;
        }));
    }

    /** Like {@link #snapshot(Work)}, and tells by how much the result of a query has grown meanwhile, without a further round trip. */
    <T> T snapshot(Work<T> work, String counter, LongConsumer growth) {
        return read(session -> within(session.openedBy(Plans.CUSTOM.opening), reading -> {
            long before = reading.query(counter, row -> row.getLong(1)).getFirst();
            var result = work.with(reading);
            growth.accept(
                    reading.query(counter + "; COMMIT", row -> row.getLong(1)).getFirst() - before);
            return result;
        }));
    }

    /** Runs work in one transaction, which is durable when this returns. After KON-3800 or KON-3806 it may have been committed or not. */
    <T extends @Nullable Object> T transaction(Work<T> work) {
        return despiteStalls(session -> transaction(session, work));
    }

    /**
     * Like {@link #read}, for work that has no effect but its one transaction. If this process stalls for so long that the server rolls
     * that back, as in a long garbage collection or on a starved machine, the work is repeated on another connection.
     */
    <T extends @Nullable Object> T despiteStalls(Work<T> work) {
        for (int attempt = 1; ; attempt++) {
            try {
                return attempt(work);
            } catch (SQLException e) {
                if (!Failures.state(e).equals(Failures.IDLE_TOO_LONG) || attempt == MOST_STALLS) {
                    throw Failures.of(e, settings);
                }
            }
        }
    }

    static <T extends @Nullable Object> T transaction(Session session, Work<T> work) throws SQLException {
        return within(session, _ -> {
            session.update(WRITING);
            var result = work.with(session);
            var _ = session.marks().commit(session, Sql.of(), _ -> true);
            return result;
        });
    }

    /** Runs statements as one durable transaction in one round trip, and returns the rows of the last that has a result. */
    static <T> List<T> atomically(Session session, List<Sql> statements, Session.Reader<T> reader) throws SQLException {
        var parts = new ArrayList<Object>(List.of("BEGIN ISOLATION LEVEL READ COMMITTED;" + DURABLY + ";"));
        statements.forEach(statement -> parts.addAll(List.of(statement, ";")));
        return within(session, _ -> session.marks().commit(session, Sql.of(parts.toArray()), reader));
    }

    static void atomically(Session session, List<Sql> statements) throws SQLException {
        atomically(session, statements, _ -> true);
    }

    private static <T extends @Nullable Object> T within(Session session, Work<T> work) throws SQLException {
        try {
            return work.with(session);
        } catch (SQLException | RuntimeException | Error e) {
            rollBack(session.connection(), e);
            throw e;
        }
    }

    /** Ends a transaction that has failed, so that the connection can be used again. */
    private static void rollBack(Connection connection, Throwable failure) {
        try (var statement = connection.createStatement()) {
            statement.execute("ROLLBACK");
        } catch (SQLException e) {
            failure.addSuppressed(e);
        }
    }

    /** Runs blocking work on a thread of its own. */
    static <T extends @Nullable Object> CompletionStage<T> async(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }

    @Override
    public void close() {
        if (!closed.getAndSet(true)) {
            settings.pools().release(pool);
        }
    }
}
