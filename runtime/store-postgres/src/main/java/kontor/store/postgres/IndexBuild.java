package kontor.store.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.postgres.Indexes.Activity;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds and drops the {@link Indexes} of a release on a thread of its own, without blocking writes. Each node that finds work does so, and
 * one statement runs at a time: a node starts it under {@link Tables#lock}, and keeps the lock until the others can see the statement.
 */
final class IndexBuild implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(IndexBuild.class);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration GLANCE = Duration.ofMillis(10);
    private static final Duration LONG_PAUSE = Duration.ofMinutes(5);
    private static final int QUICK_ATTEMPTS = 3;
    private static final int POLLS_PER_REPORT = 10;

    private static final String NO_TIMEOUTS = "SELECT set_config(name, '0', false) FROM pg_settings"
            + " WHERE name IN ('statement_timeout', 'lock_timeout', 'transaction_timeout')";

    private record Statement(Connection connection, CompletableFuture<?> ended) {}

    private final Database database;
    private final Indexes indexes;
    private final CompletableFuture<Boolean> awaited = new CompletableFuture<>();
    private final Thread thread =
            Thread.ofPlatform().daemon().name("kontor-postgres-indexes").unstarted(this::run);
    private volatile boolean isClosed;
    private @Nullable Statement own;
    private int polls;

    IndexBuild(Database database, Indexes indexes) {
        this.database = database;
        this.indexes = indexes;
    }

    /** Starts the work. The result completes when it is done, or when waiting has become pointless because it is held up or fails. */
    CompletableFuture<Boolean> start() {
        LOG.info("the indexes of the release are being built; writes continue");
        thread.start();
        return awaited.copy();
    }

    private void run() {
        try {
            int failures = 0;
            for (boolean isDone = false; !isDone && !isClosed; ) {
                try {
                    isDone = advance();
                } catch (KontorException e) {
                    failed(e, ++failures);
                }
            }
        } finally {
            awaited.complete(true);
            disconnect();
        }
    }

    /** Returns whether the indexes are complete. */
    private boolean advance() {
        var activity = database.transaction(this::startNext);
        if (activity == Activity.NONE && !isClosed) {
            LOG.info("the indexes of the release are complete");
            return true;
        }
        if (activity == Activity.HELD_UP && awaited.complete(false)) {
            LOG.warn(
                    "{} an index is waiting for older transactions, such as a report or a dump, which pg_stat_activity shows."
                            + " The release runs without it until they end",
                    Code.INDEX_INCOMPLETE);
        }
        if (activity == Activity.WORKING && ++polls % POLLS_PER_REPORT == 0) {
            database.read(Indexes::progress).forEach(index -> LOG.info("building the index {}", index));
        }
        if (own == null || !own.ended().isDone()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        return false;
    }

    private void failed(KontorException failure, int failures) {
        disconnect();
        if (isClosed) {
            return;
        }
        var pause = failures < QUICK_ATTEMPTS ? POLL : LONG_PAUSE;
        if (failures >= QUICK_ATTEMPTS) {
            LOG.warn(
                    "{} an index could not be built, so queries may be slow; a node tries again in {} minutes: {}. If the role's timeout"
                            + " ends it behind a pooler, run ./kontor schema with a URL that leads directly to the server",
                    Code.INDEX_INCOMPLETE,
                    pause.toMinutes(),
                    failure.toString());
            awaited.complete(false);
        }
        for (long start = System.nanoTime(); !isClosed && System.nanoTime() - start < pause.toNanos(); ) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** Returns {@code NONE} if there is nothing left to do. */
    private Activity startNext(Session session) throws SQLException {
        if (own != null && own.ended().isDone()) {
            awaitOwn();
        }
        session.update("SET LOCAL statement_timeout = 0; SET LOCAL lock_timeout = 0");
        Tables.lock(session);
        // In this order, an index that has just become valid is not mistaken for a leftover.
        var activity = indexes.activity(session);
        var next = indexes.next(session);
        if (next.isEmpty() || isClosed) {
            return Activity.NONE;
        }
        if (activity != Activity.NONE) {
            return activity;
        }
        awaitOwn();
        var statement = send(next.get(), session.quotedSchema());
        long start = System.nanoTime();
        while (!statement.ended().isDone()
                && indexes.activity(session) == Activity.NONE
                && System.nanoTime() - start < database.settings().timeout().toNanos()) {
            LockSupport.parkNanos(GLANCE.toNanos());
        }
        return Activity.WORKING;
    }

    // The connection is not the pool's, because it is needed for long and gets settings. A pooler would pass those on
    // to others.
    private Statement send(String sql, String quotedSchema) throws SQLException {
        var connection = new Connector(database.settings()).getConnection();
        var ended = new CompletableFuture<Integer>();
        var statement = new Statement(connection, ended);
        own = statement;
        var session = new Session(connection, quotedSchema);
        if (!Connector.isPooled(connection)) {
            session.update(NO_TIMEOUTS);
        }
        connection.setNetworkTimeout(Runnable::run, 0);
        Thread.startVirtualThread(() -> {
            try {
                ended.complete(session.update(sql));
            } catch (SQLException | RuntimeException e) {
                ended.completeExceptionally(e);
            }
            LockSupport.unpark(thread);
        });
        return statement;
    }

    /** Throws the failure of this node's last statement, which the server no longer runs. */
    private void awaitOwn() throws SQLException {
        try {
            if (own != null) {
                own.ended().get(POLL.multipliedBy(10).toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof SQLException failure ? failure : new SQLException(e);
        } catch (TimeoutException | InterruptedException e) {
            throw new SQLException("the statement was not answered", e);
        } finally {
            disconnect();
        }
    }

    private void disconnect() {
        var statement = own;
        own = null;
        try {
            if (statement != null && statement.ended().isDone()) {
                statement.connection().close();
            } else if (statement != null) {
                statement.connection().abort(Runnable::run);
            }
        } catch (SQLException e) {
            LOG.debug("the connection for indexes was lost", e);
        }
    }

    /** Starts no further statement. The server finishes the current one. */
    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
