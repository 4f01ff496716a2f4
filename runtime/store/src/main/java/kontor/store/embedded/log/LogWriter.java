package kontor.store.embedded.log;

import kontor.store.embedded.Settings;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.EmbeddedMetrics;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.WalCheckpointer;
import kontor.store.embedded.table.WriterTables;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one writer. It applies everything that waits in the open {@link TableTransaction}, which finds conflicts, appends the statements to the
 * log with one fsync, and acknowledges. The tables are committed later. A platform thread, because calls into SQLite would pin a virtual one's carrier.
 */
public final class LogWriter {
    private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
    private final SqlConnection db;
    private final WriterTables tables;
    private final Settings settings;
    private final WriteQueue queue;
    private final LogFile log;
    private final TableTransaction transaction;
    private final WalCheckpointer checkpointer;
    private final EmbeddedMetrics metrics;
    private final Thread thread;
    private final FullDisk disk = new FullDisk();
    // What follows a write must not hold up the next batch.
    private final ExecutorService completions = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("kontor-store-done").factory());
    private volatile @Nullable String trouble;

    /** The last commit of the tables has failed: the log takes no more until they have caught up. */
    private @Nullable KontorException stalled;

    public LogWriter(WriterTables tables, LogFile log, SqlConnection checkpointDb, WriteQueue queue, Settings settings, EmbeddedMetrics metrics) {
        this.db = tables.db;
        this.log = log;
        this.tables = tables;
        this.settings = settings;
        this.metrics = metrics;
        this.queue = queue;
        this.checkpointer = new WalCheckpointer(db, checkpointDb, settings.checkpointPages(), metrics);
        this.transaction = new TableTransaction(tables, log, checkpointer, queue::isClosed);
        this.thread = Thread.ofPlatform().name("kontor-store-writer").start(this::run);
    }

    public WriteQueue queue() {
        return queue;
    }

    /** Why nothing is written: for good, while the disk is full, or while somebody else holds the lock. */
    @Nullable
    public String trouble() {
        var failure = trouble;
        if (failure != null) {
            return failure;
        }
        var full = diskFull();
        return full == null ? transaction.blockedReason() : full.getMessage();
    }

    @Nullable
    public KontorException diskFull() {
        return disk.refusal();
    }

    /** Has the database file follow the log soon: it is cut where it has become shorter. */
    public void checkpointSoon() {
        checkpointer.copySoon();
    }

    /** Writes changes that only use {@link SqlConnection#update}. */
    public CompletionStage<Void> submit(List<TableChange> changes, long bytes) {
        return submit(new PendingWrite(changes, bytes, true, new CompletableFuture<>()));
    }

    /** Commits any change to the tables at once, past the log: one of the schema, or of very many rows. */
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
                "KON-3500",
                "the store takes no writes since " + trouble
                        + ". Mend the cause and start the node again; nothing that was acknowledged is lost");
    }

    private void run() {
        try {
            while (!queue.isClosed() || queue.depth() > 0) {
                var batch = queue.take(settings.batchBytes(), transaction.nanosLeft());
                if (!batch.isEmpty()) {
                    write(batch);
                }
                if (transaction.nanosLeft() <= 0
                        || (stalled == null && (transaction.isLarge() || tables.lag.hasReads()))) {
                    commitTables();
                }
                if (stalled != null) {
                    readInTransaction();
                }
            }
            if (transaction.nanosLeft() < Long.MAX_VALUE) {
                commitTables();
            }
            readInTransaction();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void write(List<PendingWrite> batch) {
        var reason = trouble;
        var refusal = reason == null ? stalled : refused(reason);
        var refusals = new IdentityHashMap<PendingWrite, RuntimeException>(2);
        try {
            if (refusal == null && batch.stream().anyMatch(write -> !write.changes().isEmpty())) {
                commit(batch, refusals);
            }
        } catch (Throwable e) {
            // Errors too: a writer that is gone without a word would leave everybody waiting.
            refusal = handleFailure(e);
        }
        complete(batch, refusal, refusals);
    }

    private void commit(List<PendingWrite> batch, Map<PendingWrite, RuntimeException> refusals) throws SQLException, IOException {
        long begun = System.nanoTime();
        var statements = apply(batch, refusals);
        while (statements == null) {
            transaction.rollBack();
            statements = apply(batch, refusals);
        }
        if (!batch.stream().allMatch(PendingWrite::logged)) {
            transaction.commitUnlogged();
            tablesCommitted();
        } else if (statements.size() > 0) {
            transaction.log(statements);
        }
        metrics.committed(batch.size(), statements.size(), System.nanoTime() - begun);
    }

    /** Applies the jobs that are not refused; null where one was refused half way, so that all must be applied again. */
    private @Nullable LoggedStatements apply(List<PendingWrite> batch, Map<PendingWrite, RuntimeException> refusals) throws SQLException {
        transaction.open();
        var statements = new LoggedStatements();
        db.recordInto(statements);
        try {
            for (var write : batch) {
                int before = statements.size();
                try {
                    if (!refusals.containsKey(write)) {
                        write.apply(tables);
                    }
                } catch (RuntimeException e) {
                    refusals.put(
                            write,
                            e instanceof KontorException
                                    ? e
                                    : new KontorException("KON-3501", "the store could not take a write: " + e, e));
                    if (statements.size() > before || !write.logged()) {
                        return null;
                    }
                }
            }
            tables.runs.flush();
            return statements;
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

    // So reads work on a full disk, and still see every acknowledged write.
    private void readInTransaction() {
        for (var read : tables.lag.takeReads()) {
            try {
                transaction.open();
                read.runOn(db);
            } catch (Throwable e) {
                transaction.rollBack();
                read.fail(e);
            }
        }
    }

    /** Takes back what the log does not have; returns the refusal for it. Only a full disk passes. */
    private KontorException handleFailure(Throwable e) {
        transaction.rollBack();
        if (FullDisk.explains(e)) {
            return disk.record(e);
        }
        var problem = e.getClass().getSimpleName() + ": " + e.getMessage();
        if (trouble == null) {
            LOG.error("the store takes no more writes: {}", problem, e);
            trouble = problem;
        }
        return refused(problem);
    }

    private void complete(List<PendingWrite> batch, @Nullable KontorException ofAll, Map<PendingWrite, RuntimeException> refusals) {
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

    /** Writes what waits, then stops. */
    public void close() throws SQLException, IOException {
        queue.close();
        try {
            thread.join();
            completions.shutdown();
            if (!completions.awaitTermination(10, TimeUnit.SECONDS)) {
                LOG.warn("what follows the last writes is still running after 10 seconds");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        try (db;
                log) {
            checkpointer.close();
            if (trouble == null && stalled == null && !thread.isAlive()) {
                log.delete();
                LogReplay.detach(db);
                SqliteSchema.putClean(db, true);
                checkpointer.truncateWal();
            }
        }
    }
}
