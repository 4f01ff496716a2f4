package kontor.store.embedded.log;

import java.io.IOException;
import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.Settings;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.EmbeddedMetrics;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.WalCheckpointer;
import kontor.store.embedded.sqlite.WalGuard;
import kontor.store.embedded.table.TableLag;
import kontor.store.embedded.table.WriterTables;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store's single writer. It applies all pending writes in the open {@link TableTransaction}, which detects conflicts, appends their
 * statements to the log with one fsync, and acknowledges them. The tables are committed later. It runs on a platform thread, because
 * calls into SQLite would pin a virtual thread's carrier.
 *
 * <p>A {@link FullDisk} refuses writes until there is space again. Any other failure to write the log or tables, also that of a
 * background checkpoint, refuses them until the node is restarted. The files then stay as they are, for the next start to recover.
 */
public final class LogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

    /** How long the reads between two batches may keep the next from being written. */
    private static final long BRIEF_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final SqlConnection db;
    private final WriterTables tables;
    private final Settings settings;
    private final WriteQueue queue;
    private final LogFile log;
    private final WalGuard wal;
    private final TableTransaction transaction;
    private final WalCheckpointer checkpointer;
    private final EmbeddedMetrics metrics;
    private final ChangeListener listener;
    private final Thread thread;
    private final FullDisk disk = new FullDisk();
    private final LoggedStatements statements = new LoggedStatements();
    // The callbacks of completed writes must not delay the next batch.
    private final ExecutorService completions = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("kontor-store-done").factory());
    private volatile @Nullable String trouble;

    /** Set if the last commit of the tables failed: the log accepts no entries until the tables have caught up. */
    private @Nullable KontorException stalled;

    public LogWriter(
            WriterTables tables,
            LogFile log,
            WalGuard wal,
            SqlConnection checkpointDb,
            WriteQueue queue,
            Settings settings,
            EmbeddedMetrics metrics,
            ChangeListener listener) {
        this.listener = listener;
        this.db = tables.db;
        this.log = log;
        this.wal = wal;
        this.tables = tables;
        this.settings = settings;
        this.metrics = metrics;
        this.queue = queue;
        this.checkpointer =
                new WalCheckpointer(db, checkpointDb, wal, settings.checkpointPages(), metrics, this::report);
        this.transaction = new TableTransaction(tables, log, checkpointer, listener, queue::isClosed);
        this.thread = Thread.ofPlatform().name("kontor-store-writer").start(this::run);
    }

    public WriteQueue queue() {
        return queue;
    }

    /** Returns why nothing can be written: a permanent failure, a full disk, or another connection's lock. Null if writes work. */
    @Nullable
    public String trouble() {
        var refusal = refusal();
        return refusal == null ? transaction.blockedReason() : describe(refusal);
    }

    private static String describe(KontorException refusal) {
        return refusal.code() + ": " + refusal.getMessage();
    }

    /** Returns what writes are refused with after a permanent failure or while the disk is full, or else null. */
    @Nullable
    public KontorException refusal() {
        var failure = trouble;
        return failure == null ? disk.refusal() : refused(failure);
    }

    /** Schedules a checkpoint, which also truncates the database file if it has shrunk. */
    public void checkpointSoon() {
        checkpointer.copySoon();
    }

    public boolean isCheckpointing() {
        return checkpointer.isCopying();
    }

    /** Writes changes through the log. They may only use {@link SqlConnection#update}. */
    public CompletionStage<Void> submit(List<TableChange> changes, long bytes) {
        return submit(new PendingWrite(changes, bytes, true, new CompletableFuture<>()));
    }

    /** Commits a change directly to the tables, bypassing the log. This is for changes of the schema or of very many rows. A backup
     * receives what it does through {@link SqlConnection#update} and {@link SqlConnection#exec}. */
    public CompletionStage<Void> submitUnlogged(TableChange change) {
        return submit(new PendingWrite(List.of(change), 0, false, new CompletableFuture<>()));
    }

    private CompletionStage<Void> submit(PendingWrite write) {
        var refusal = trouble;
        if (refusal != null) {
            return CompletableFuture.failedFuture(refused(refusal));
        }
        try {
            queue.add(write);
        } catch (KontorException e) {
            return CompletableFuture.failedFuture(e);
        }
        return write.done();
    }

    private static KontorException refused(String trouble) {
        return new KontorException(
                Code.STORE_STOPPED,
                "the store takes no writes since " + trouble
                        + ". Fix the cause and restart the node; nothing that was acknowledged is lost");
    }

    private void run() {
        try {
            while (!queue.isClosed() || queue.depth() > 0) {
                var batch = queue.take(settings.batchBytes(), nanosUntilCommit());
                if (!batch.isEmpty()) {
                    write(batch);
                }
                if (isWriting() && !tables.lag.hasReads()) {
                    readBriefly();
                }
                if (nanosUntilCommit() <= 0 || (isWriting() && (transaction.isLarge() || tables.lag.hasReads()))) {
                    commitTables();
                }
                if (!isWriting()) {
                    readInTransaction();
                }
            }
            if (nanosUntilCommit() < Long.MAX_VALUE) {
                commitTables();
            }
            readInTransaction();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isWriting() {
        return trouble == null && stalled == null;
    }

    // After a permanent failure the log keeps what the tables lack.
    private long nanosUntilCommit() {
        return trouble == null ? transaction.nanosLeft() : Long.MAX_VALUE;
    }

    private void write(List<PendingWrite> batch) {
        var reason = trouble;
        var refusal = reason == null ? stalled : refused(reason);
        var refusals = new IdentityHashMap<PendingWrite, RuntimeException>(2);
        try {
            if (refusal == null
                    && batch.stream().anyMatch(write -> !write.changes().isEmpty())) {
                commit(batch, refusals);
            }
        } catch (Throwable e) {
            // Errors too: if the writer died silently, all callers would wait forever.
            refusal = handleFailure(e);
        }
        complete(batch, refusal, refusals);
    }

    private void commit(List<PendingWrite> batch, Map<PendingWrite, RuntimeException> refusals)
            throws SQLException, IOException {
        long begun = System.nanoTime();
        while (!apply(batch, refusals)) {
            transaction.rollBack();
        }
        if (!batch.stream().allMatch(PendingWrite::logged)) {
            transaction.commitUnlogged(statements);
            tablesCommitted();
        } else if (statements.size() > 0) {
            transaction.log(statements);
        }
        metrics.committed(batch.size(), statements.size(), System.nanoTime() - begun);
    }

    /** Applies the writes that are not refused. Returns false if one was refused halfway, so that the batch must be applied again. */
    private boolean apply(List<PendingWrite> batch, Map<PendingWrite, RuntimeException> refusals) throws SQLException {
        transaction.open();
        statements.clear();
        db.recordInto(statements);
        try {
            for (var write : batch) {
                int before = statements.size();
                if (!write.logged()) {
                    transaction.openComplete();
                }
                try {
                    if (!refusals.containsKey(write)) {
                        write.apply(tables);
                    }
                } catch (RuntimeException e) {
                    refusals.put(
                            write,
                            e instanceof KontorException
                                    ? e
                                    : new KontorException(
                                            Code.STORE_FAILED, "the store could not take a write: " + e, e));
                    if (statements.size() > before || !write.logged()) {
                        return false;
                    }
                }
            }
            tables.runs.flush();
            return true;
        } finally {
            db.recordInto(null);
        }
    }

    private void commitTables() {
        try {
            transaction.commit();
            stalled = null;
            tablesCommitted();
        } catch (Throwable e) {
            stalled = handleFailure(e);
        }
    }

    private void tablesCommitted() {
        metrics.tablesCommitted();
        try {
            checkpointer.afterCommit();
        } catch (SQLException e) {
            handleFailure(e);
        }
    }

    // A commit for a few rows would write and sync every changed page, and empty the caches of all readers.
    private void readBriefly() {
        long until = System.nanoTime() + BRIEF_NANOS;
        for (var read : tables.lag.takeBriefReads()) {
            if (!isAnsweredBefore(until, read)) {
                tables.lag.await(read, TableLag.Wait.FOR_COMMIT);
            }
        }
    }

    private boolean isAnsweredBefore(long nanos, TableLag.WaitingRead read) {
        try {
            transaction.openComplete();
            return db.readsBefore(nanos, () -> read.runOn(db));
        } catch (Throwable e) {
            LOG.debug("a read is left to the readers", e);
            transaction.rollBack();
            return false;
        }
    }

    // Reads use the writer's transaction, so that they work on a full disk and still see every acknowledged write.
    private void readInTransaction() {
        for (var read : tables.lag.takeReads()) {
            try {
                transaction.openComplete();
                read.runOn(db);
            } catch (Throwable e) {
                transaction.rollBack();
                read.fail(e);
            }
        }
    }

    /** Rolls back the unlogged changes and returns their refusal. */
    private KontorException handleFailure(Throwable e) {
        transaction.rollBack();
        return report(e);
    }

    /** Records a failure of any thread, and returns the refusal of writes. Every failure but a full disk is permanent. */
    private synchronized KontorException report(Throwable e) {
        if (FullDisk.explains(e)) {
            return disk.record(e);
        }
        var problem = e.getClass().getSimpleName() + ": " + e.getMessage();
        if (trouble == null) {
            trouble = problem;
            LOG.error("{}", describe(refused(problem)), e);
        }
        return refused(problem);
    }

    private void complete(
            List<PendingWrite> batch, @Nullable KontorException ofAll, Map<PendingWrite, RuntimeException> refusals) {
        completions.execute(() -> {
            for (var write : batch) {
                var problem = ofAll == null ? refusals.get(write) : ofAll;
                if (problem == null) {
                    write.done().complete(null);
                } else {
                    write.done().completeExceptionally(problem);
                }
            }
        });
    }

    /** Finishes the pending writes, then stops. */
    public void close() throws SQLException, IOException {
        queue.close();
        try {
            thread.join();
            completions.shutdown();
            if (!completions.awaitTermination(10, TimeUnit.SECONDS)) {
                LOG.warn("the callbacks of the last writes are still running after 10 seconds");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try (wal;
                db;
                log) {
            checkpointer.close();
            if (isWriting() && !thread.isAlive()) {
                log.delete();
                listener.closing(db);
                LogReplay.detach(db);
                SqliteSchema.putClean(db, true);
                checkpointer.giveUpWal();
            }
        }
    }
}
