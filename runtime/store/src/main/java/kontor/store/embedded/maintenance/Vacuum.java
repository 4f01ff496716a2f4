package kontor.store.embedded.maintenance;

import kontor.store.embedded.Settings;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import java.nio.file.Path;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the disk space of deleted rows back. SQLite keeps their pages for later rows; with {@code auto_vacuum = INCREMENTAL}
 * it can also move the last pages of the file into them, some at a time, and cut the file.
 */
final class Vacuum {
    private static final Logger LOG = LoggerFactory.getLogger(Vacuum.class);
    /** Pages that one transaction moves: some milliseconds. */
    private static final int PAGES_PER_TRANSACTION = 512;
    /** Free pages that stay for the rows to come: as many, or a quarter of the pages in use. */
    private static final int MIN_SPARE_PAGES = 1024;

    private static final int SPARE_DIVISOR = 4;

    private Vacuum() {}

    /** Brings a store that was made without it to {@code auto_vacuum}, once: that writes the whole file anew. */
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
                // It needs room for a copy. The next start tries again.
                LOG.warn("{} cannot be compacted: {}. It works, but keeps its size", file, e.getMessage());
            }
        } else if (free > pages / SPARE_DIVISOR) {
            LOG.warn(
                    "{} MiB of {} are free and stay on the disk: restore a backup of this store to give them back",
                    free * Sqlite.PAGE_BYTES >> 20,
                    file);
        }
    }

    /** Within a transaction: gives back some pages; answers how many. */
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
