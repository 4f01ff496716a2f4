package kontor.store.embedded.maintenance;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import kontor.store.embedded.Settings;
import kontor.store.embedded.log.LogWriter;
import kontor.store.embedded.sqlite.DiskErrors;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reclaims the disk space of deleted rows. SQLite normally keeps their pages for later rows. With {@code auto_vacuum = INCREMENTAL} it
 * can also move the file's last pages into them, a few at a time, and truncate the file.
 */
final class Vacuum {
    private static final Logger LOG = LoggerFactory.getLogger(Vacuum.class);
    /** Moving this many pages takes a few milliseconds. */
    private static final int PAGES_PER_TRANSACTION = 512;
    /** The free pages that are left for future rows: this many, or a quarter of the pages in use if that is more. */
    private static final int MIN_SPARE_PAGES = 1024;

    private static final int SPARE_DIVISOR = 4;

    private Vacuum() {}

    /** Enables {@code auto_vacuum} on a store that was created without it. This rewrites the whole file once. */
    static void enable(SqlConnection db, Path file, Settings settings) throws SQLException {
        if (db.number("PRAGMA auto_vacuum") != 0) {
            return;
        }
        long pages = db.number("PRAGMA page_count");
        long free = db.number("PRAGMA freelist_count");
        if (pages * Sqlite.PAGE_BYTES <= settings.checkBytes()) {
            try {
                db.exec("VACUUM");
            } catch (SQLException e) {
                if (DiskErrors.isOfDisk(e) && !DiskErrors.isFailedWrite(e)) {
                    throw e;
                }
                // VACUUM needs space for a copy. The next start retries.
                LOG.warn("{} cannot be compacted: {}. It works, but keeps its size", file, e.getMessage());
            }
        } else if (free > pages / SPARE_DIVISOR) {
            LOG.warn(
                    "{} MiB of {} are free and stay on the disk: restore a backup of this store to reclaim them",
                    free * Sqlite.PAGE_BYTES >> 20,
                    file);
        }
    }

    /** Returns the free pages to the file system, in addition to those that are {@code done}, and returns the number of all. */
    static CompletionStage<Long> reclaim(LogWriter writer, long done) {
        var pages = new AtomicLong();
        // Never on the caller's stack, which would grow with each transaction that is already committed.
        return writer.submitUnlogged(tables -> pages.set(reclaim(tables.db))).thenComposeAsync(_ -> {
            if (pages.get() > 0) {
                return reclaim(writer, done + pages.get());
            }
            if (done > 0) {
                writer.checkpointSoon();
                LOG.info("{} MiB of disk space were reclaimed", done * Sqlite.PAGE_BYTES >> 20);
            }
            return CompletableFuture.completedStage(done);
        });
    }

    /** Reclaims some pages within a transaction, and returns how many. */
    static long reclaim(SqlConnection db) throws SQLException {
        long free = db.number("PRAGMA freelist_count");
        long used = db.number("PRAGMA page_count") - free;
        long pages = Math.min(PAGES_PER_TRANSACTION, free - Math.max(MIN_SPARE_PAGES, used / SPARE_DIVISOR));
        if (pages <= 0 || db.number("PRAGMA auto_vacuum") == 0) {
            return 0;
        }
        db.execToCompletion("PRAGMA incremental_vacuum(" + pages + ")");
        return pages;
    }
}
