package kontor.store.embedded.sqlite;

import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checkpoints SQLite's write-ahead log (WAL) into the database file. From half of the WAL's limit on, a background thread copies its
 * pages. At the limit the writer, between two batches, copies the few that remain and restarts the WAL. Background copying alone would
 * never catch up, and the WAL would grow without bound; copying only between batches would make all writes wait for the whole copy.
 */
public final class WalCheckpointer {
    private static final Logger LOG = LoggerFactory.getLogger(WalCheckpointer.class);
    /** Querying the WAL's length takes a few microseconds, so it is not done after every small commit. */
    private static final int COMMITS_PER_CHECK = 4;
    /** A warning is logged when the WAL reaches this multiple of its limit, and again at each doubling. */
    private static final long WARNING_FACTOR = 8;

    private final SqlConnection db;
    private final SqlConnection background;
    private final WalGuard wal;
    private final int pages;
    private final EmbeddedMetrics metrics;
    private final Consumer<SQLException> diskFailed;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("kontor-store-checkpoint").factory());
    private volatile Future<?> copying = CompletableFuture.completedFuture(true);
    /** Counts the beginnings and ends of copies: odd while the WAL is being copied. */
    private final AtomicInteger copies = new AtomicInteger(2);

    private int marked;
    private int marking;
    private int commits;
    private long restartAt;
    private long copyAt;
    private long warnAt;

    /** Creates a checkpointer that calls {@code diskFailed}, on its own thread, when the disk fails a background copy. */
    public WalCheckpointer(
            SqlConnection db,
            SqlConnection background,
            WalGuard wal,
            int pages,
            EmbeddedMetrics metrics,
            Consumer<SQLException> diskFailed) {
        this.wal = wal;
        this.diskFailed = diskFailed;
        this.db = db;
        this.background = background;
        this.pages = pages;
        this.metrics = metrics;
        this.restartAt = pages;
        this.copyAt = pages / 2;
        this.warnAt = WARNING_FACTOR * pages;
    }

    /** Schedules a background copy, however short the WAL is. */
    public void copySoon() {
        copying = thread.submit(this::copy);
    }

    /** Returns whether a background copy is scheduled or under way. */
    public boolean isCopying() {
        return !copying.isDone();
    }

    /**
     * Writes a {@link WalMarker} if the writer's current transaction may be the first of a WAL. SQLite begins a new WAL once all of the
     * old one is copied.
     */
    public void writeMarkerIfNeeded() throws SQLException {
        marking = copies.get();
        if (marking != marked || marking % 2 == 1) {
            WalMarker.writeNext(db);
        }
    }

    /** Starts a background copy or restarts the WAL if either is due. Called after each commit of the tables. */
    public void afterCommit() throws SQLException {
        marked = marking;
        if (++commits % COMMITS_PER_CHECK != 0) {
            return;
        }
        long walPages = WalGuard.pages(db);
        metrics.walPages(walPages);
        // The WAL cannot be restarted during a copy. A later commit checks again.
        if (isCopying()) {
            return;
        }
        if (walPages >= restartAt) {
            restartWal();
        } else if (walPages >= copyAt) {
            copyAt = walPages + pages / 4;
            copySoon();
        }
    }

    private void copy() {
        copies.incrementAndGet();
        try {
            wal.copy(background);
        } catch (SQLException e) {
            if (DiskErrors.isOfDisk(e)) {
                diskFailed.accept(e);
            } else {
                // A lock, say. The writer's own checkpoint copies these pages.
                LOG.warn("a background checkpoint failed", e);
            }
        } finally {
            copies.incrementAndGet();
        }
    }

    private void restartWal() throws SQLException {
        long begun = System.nanoTime();
        copies.addAndGet(2);
        // Waiting for a reader of the old WAL would block all writes, so the restart is retried later instead.
        db.setBusyTimeout(0);
        var outcome = wal.restart(db);
        db.setBusyTimeout(Sqlite.WRITER_BUSY_TIMEOUT_MILLIS);
        boolean done = outcome.complete();
        metrics.checkpointed(System.nanoTime() - begun, done);
        restartAt = done ? pages : outcome.pages() + pages / 4;
        copyAt = done ? pages / 2 : restartAt;
        if (done) {
            warnAt = WARNING_FACTOR * pages;
        } else if (outcome.pages() > warnAt) {
            warnAt *= 2;
            LOG.warn(
                    "the write-ahead log has {} pages because of a long read; it cannot be restarted until that read ends",
                    outcome.pages());
        }
    }

    /** Stops background copying, when the store is closed. */
    public void close() throws SQLException {
        thread.close();
        background.close();
    }

    /** Copies everything into the database file, and lets SQLite delete the WAL. This is the last step of closing the store cleanly. */
    public void giveUpWal() throws SQLException {
        wal.truncate(db);
        wal.release();
    }
}
