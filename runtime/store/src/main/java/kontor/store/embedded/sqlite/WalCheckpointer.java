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
    private final int pages;
    private final EmbeddedMetrics metrics;
    private final ExecutorService thread = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("kontor-store-checkpoint").factory());
    private Future<?> copying = CompletableFuture.completedFuture(true);
    /** Counts the beginnings and ends of copies: odd while the WAL is being copied. */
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

    /** Schedules a background copy, however short the WAL is. */
    public void copySoon() {
        thread.execute(this::copy);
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
        long walPages = checkpoint(db, "NOOP")[1];
        metrics.walPages(walPages);
        // The WAL cannot be restarted during a copy. A later commit checks again.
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
            // The writer's own checkpoint copies these pages anyway, and a failure there is handled.
            LOG.warn("a background checkpoint failed", e);
        } finally {
            copies.incrementAndGet();
        }
    }

    private void restartWal() throws SQLException {
        long begun = System.nanoTime();
        copies.addAndGet(2);
        // Waiting for a reader of the old WAL would block all writes, so the restart is retried later instead.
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
                    "the write-ahead log has {} pages because of a long read; it cannot be restarted until that read ends",
                    outcome[1]);
        }
    }

    /** Stops background copying, when the store is closed. */
    public void close() throws SQLException {
        thread.close();
        background.close();
    }

    /** Copies everything into the database file and empties the WAL. This is the last step of closing the store. */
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
