package kontor.store.embedded.sqlite;

import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the write-ahead log back into the database. Half way to its limit, a thread beside the writer copies what is
 * there so far; at the limit the writer, between two batches, copies the little that is left and begins the log anew.
 * Only copying beside the writer would never catch up, and the log would grow without end; only copying between
 * batches would make everybody wait for all of it.
 */
public final class WalCheckpointer {
    private static final Logger LOG = LoggerFactory.getLogger(WalCheckpointer.class);
    /** Asking for the log's length costs some microseconds, so not after every small batch. */
    private static final int COMMITS_PER_CHECK = 4;
    /** At how many times its limit, and each double of that, the log's length is warned of. */
    private static final long WARNING_FACTOR = 8;

    private final SqlConnection db;
    private final SqlConnection background;
    private final int pages;
    private final EmbeddedMetrics metrics;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("kontor-store-checkpoint").factory());
    private Future<?> copying = CompletableFuture.completedFuture(true);
    /** Counts the beginnings and ends of copies: odd while the log is being copied. */
    private final AtomicInteger copies = new AtomicInteger(2);

    private int marked;
    private int marking;
    private int commits;
    private long restartAt;
    private long copyAt;
    private long warnAt;

    public WalCheckpointer(SqlConnection db, SqlConnection background, int pages, EmbeddedMetrics metrics) {
        this.db = db;
        this.background = background;
        this.pages = pages;
        this.metrics = metrics;
        this.restartAt = pages;
        this.copyAt = pages / 2;
        this.warnAt = WARNING_FACTOR * pages;
    }

    /** Copies the log soon, however short it is. */
    public void copySoon() {
        thread.execute(this::copy);
    }

    /**
     * Within a transaction of the writer: marks the log where this may be its first transaction. SQLite begins a new log once
     * all of the old one is copied.
     */
    public void writeMarkerIfNeeded() throws SQLException {
        marking = copies.get();
        if (marking != marked || marking % 2 == 1) {
            WalMarker.writeNext(db);
        }
    }

    /** After a batch. */
    public void afterCommit() throws SQLException {
        marked = marking;
        if (++commits % COMMITS_PER_CHECK != 0) {
            return;
        }
        long walPages = checkpoint(db, "NOOP")[1];
        metrics.walPages(walPages);
        // While it is being copied the log cannot be begun anew: the batches after this one will see.
        if (!copying.isDone()) {
            return;
        }
        if (walPages >= restartAt) {
            restartWal();
        } else if (walPages >= copyAt) {
            copyAt = walPages + pages / 4;
            copying = thread.submit(this::copy);
        }
    }

    private void copy() {
        copies.incrementAndGet();
        try {
            checkpoint(background, "PASSIVE");
        } catch (SQLException e) {
            // The writer copies it all the same, and takes what fails there seriously.
            LOG.warn("a checkpoint beside the writer failed", e);
        } finally {
            copies.incrementAndGet();
        }
    }

    private void restartWal() throws SQLException {
        long begun = System.nanoTime();
        copies.addAndGet(2);
        // A reader that is still in the old log would hold up everything if waited for; the next time will do.
        db.setBusyTimeout(0);
        var outcome = checkpoint(db, "RESTART");
        db.setBusyTimeout(Sqlite.WRITER_BUSY_TIMEOUT_MILLIS);
        boolean done = outcome[0] == 0;
        metrics.checkpointed(System.nanoTime() - begun, done);
        restartAt = done ? pages : outcome[1] + pages / 4;
        copyAt = done ? pages / 2 : restartAt;
        if (done) {
            warnAt = WARNING_FACTOR * pages;
        } else if (outcome[1] > warnAt) {
            warnAt *= 2;
            LOG.warn(
                    "the log has {} pages because a read takes long; it cannot be begun anew until that ends",
                    outcome[1]);
        }
    }

    /** When the store is closed: nothing is copied beside the writer any more. */
    public void close() throws SQLException {
        thread.close();
        background.close();
    }

    /** At the very end: everything into the database file, the log emptied. */
    public void truncateWal() throws SQLException {
        checkpoint(db, "TRUNCATE");
    }

    private static long[] checkpoint(SqlConnection db, String mode) throws SQLException {
        try {
            return db.first("PRAGMA wal_checkpoint(" + mode + ")", row ->
                            new long[] {row.getLong(1), row.getLong(2), row.getLong(3)})
                    .orElse(new long[3]);
        } catch (SQLException e) {
            db.closeStatements();
            throw e;
        }
    }
}
