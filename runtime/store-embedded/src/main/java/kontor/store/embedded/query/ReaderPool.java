package kontor.store.embedded.query;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.Settings;
import kontor.store.embedded.sqlite.EmbeddedMetrics;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.TableLag;
import kontor.store.embedded.table.TableLag.Wait;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** The reader threads, each with its own connection. They are platform threads, because SQLite would pin a virtual thread's carrier. */
public final class ReaderPool {
    private static final Logger LOG = LoggerFactory.getLogger(ReaderPool.class);
    private static final int MAX_WAITING = 20_000;
    /** How long reads may continue after the store is closed. */
    private static final int CLOSE_TIMEOUT_SECONDS = 2;

    private final List<SqlConnection> connections = new ArrayList<>();
    private final LinkedBlockingQueue<SqlConnection> idle = new LinkedBlockingQueue<>();
    private final ThreadPoolExecutor threads;
    private final TableLag lag;
    private final EmbeddedMetrics metrics;
    private final Settings settings;

    public ReaderPool(ConnectionFactory factory, TableLag lag, Settings settings, EmbeddedMetrics metrics)
            throws SQLException {
        this.lag = lag;
        this.metrics = metrics;
        this.settings = settings;
        for (int i = 0; i < settings.readers(); i++) {
            var db = factory.open();
            connections.add(db);
            idle.add(db);
        }
        this.threads = new ThreadPoolExecutor(
                settings.readers(),
                settings.readers(),
                1,
                TimeUnit.MINUTES,
                new LinkedBlockingQueue<>(MAX_WAITING),
                // A thread that a run starts must not inherit its class loader, and so keep its release in memory.
                Thread.ofPlatform()
                        .daemon()
                        .inheritInheritableThreadLocals(false)
                        .name("kontor-store-reader-", 0)
                        .factory());
    }

    @FunctionalInterface
    public interface ConnectionFactory {
        SqlConnection open() throws SQLException;
    }

    /** A read on one connection. */
    @FunctionalInterface
    public interface Query<T> {
        T run(SqlConnection db) throws SQLException;
    }

    /** A read that passes its results on by itself. */
    @FunctionalInterface
    public interface Scan {
        void run(SqlConnection db) throws SQLException;
    }

    public int waiting() {
        return threads.getQueue().size();
    }

    /** Runs a query on the pool, once the tables contain every write that has been acknowledged so far. */
    public <T> CompletableFuture<T> read(Query<T> query) {
        return submit(query, false, Wait.FOR_COMMIT);
    }

    /** Runs a query on the tables as they are. This is for rows that the {@link TableLag} does not touch. */
    public <T> CompletableFuture<T> readWithoutWaiting(Query<T> query) {
        return submit(query, false, Wait.NONE);
    }

    /** Like {@link #readInTransaction}, but waits only if the tables lack a change of the row with this id. */
    public <T> CompletableFuture<T> readById(String id, Query<T> query) {
        return submit(query, true, lag.touches(id) ? Wait.FOR_COMMIT : Wait.NONE);
    }

    /**
     * Like {@link #readInTransaction}, for a query that finds each row in an index and usually returns few. The writer tries it in its
     * own transaction, so it may be begun twice, and must not block.
     */
    public <T> CompletableFuture<T> readBriefly(Query<T> query) {
        return submit(query, true, Wait.BRIEFLY);
    }

    /** Like {@link #readBriefly(Query)}, but it goes straight to a reader if the tables have every change of the row with this id. */
    public <T> CompletableFuture<T> readBriefly(String id, Query<T> query) {
        return submit(query, true, lag.touches(id) ? Wait.BRIEFLY : Wait.NONE);
    }

    /** Like {@link #read}, but all statements see the same snapshot of the database. */
    public <T> CompletableFuture<T> readInTransaction(Query<T> query) {
        return submit(query, true, Wait.FOR_COMMIT);
    }

    /** Like {@link #read} or {@link #readInTransaction}, for a scan. */
    public CompletableFuture<Void> scan(boolean transactional, Scan scan) {
        Query<Boolean> query = db -> {
            scan.run(db);
            return true;
        };
        return submit(query, transactional, Wait.FOR_COMMIT).thenAccept(_ -> {});
    }

    private <T> CompletableFuture<T> submit(Query<T> query, boolean transactional, Wait wait) {
        var read = new PooledRead<>(query, transactional);
        lag.await(read, threads.isShutdown() ? Wait.NONE : wait);
        return read.result;
    }

    private final class PooledRead<T> implements TableLag.WaitingRead {
        final CompletableFuture<T> result = new CompletableFuture<>();
        private final Query<T> query;
        private final boolean transactional;

        PooledRead(Query<T> query, boolean transactional) {
            this.query = query;
            this.transactional = transactional;
        }

        @Override
        public void start() {
            completeWith(() -> execute(transactional ? this::inTransaction : query));
        }

        private T inTransaction(SqlConnection db) throws SQLException {
            db.execPrepared("BEGIN");
            try {
                var value = query.run(db);
                db.execPrepared("COMMIT");
                return value;
            } catch (Throwable e) {
                rollBack(db);
                throw e;
            }
        }

        @Override
        public void runOn(SqlConnection writer) throws SQLException {
            try {
                var value = query.run(writer);
                completeWith(() -> value);
            } catch (RuntimeException e) {
                fail(e);
            }
        }

        @Override
        public void fail(Throwable cause) {
            result.completeExceptionally(cause instanceof KontorException refused ? refused : failed(cause));
        }

        private void completeWith(Callable<T> reading) {
            try {
                threads.execute(() -> {
                    long begun = System.nanoTime();
                    try {
                        var value = reading.call();
                        metrics.read(System.nanoTime() - begun);
                        result.complete(value);
                    } catch (Throwable e) {
                        // Errors too: the caller must not wait forever.
                        fail(e);
                    }
                });
            } catch (RejectedExecutionException e) {
                fail(
                        threads.isShutdown()
                                ? new KontorException(Code.STORE_CLOSED, "the store is closed")
                                : new KontorException(
                                        Code.STORE_OVERLOADED, MAX_WAITING + " reads are waiting; try again later"));
            }
        }
    }

    private KontorException failed(Throwable e) {
        if (e instanceof SQLiteException given && given.getResultCode() == SQLiteErrorCode.SQLITE_INTERRUPT) {
            return new KontorException(
                    Code.READ_TOO_SLOW,
                    "a read timed out after " + settings.readLimit()
                            + ", because it keeps the write-ahead log from being restarted; request less"
                            + " at a time, or filter by a field that has an index");
        }
        LOG.warn("a read failed", e);
        return new KontorException(Code.STORE_FAILED, "the store could not be read: " + e.getMessage(), e);
    }

    private <T> T execute(Query<T> query) throws SQLException, InterruptedException {
        var db = idle.take();
        db.setDeadline(System.nanoTime() + settings.readLimit().toNanos());
        try {
            return query.run(db);
        } catch (SQLException e) {
            db.closeStatements();
            throw e;
        } finally {
            idle.add(db);
        }
    }

    // After an error of the disk SQLite has rolled back already, and that error is the one to report.
    private static void rollBack(SqlConnection db) {
        try {
            db.exec("ROLLBACK");
        } catch (SQLException e) {
            LOG.debug("nothing to roll back", e);
        }
    }

    public void close() throws SQLException {
        threads.shutdown();
        try {
            if (!threads.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                connections.forEach(db -> db.setDeadline(System.nanoTime()));
                if (!threads.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    LOG.warn("reads are still running, although they were aborted");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        for (var db : connections) {
            db.close();
        }
    }
}
