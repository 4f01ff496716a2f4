package kontor.store.embedded.sqlite;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import kontor.files.FileLookup;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ties a write-ahead log (WAL) to its database file. SQLite replays any WAL next to a database, even one that another file has left
 * there. A backup that is copied over the file of a killed node would thus be undone, or mixed with newer pages.
 *
 * <p>So each WAL begins with a transaction that writes two numbers into fields of the database header that SQLite leaves to applications:
 * a new random marker, and the previous one. The database file then has one of its WAL's markers: the previous one, or a newer one that a
 * checkpoint has copied.
 */
public final class WalMarker {
    private static final Logger LOG = LoggerFactory.getLogger(WalMarker.class);
    // Offsets in a database's first page: https://www.sqlite.org/fileformat2.html#the_database_header
    private static final int READ_VERSION = 19;
    private static final int USER_VERSION = 60;
    private static final int APPLICATION_ID = 68;
    /** The read version of a database in WAL mode. A copy made by VACUUM INTO is not in that mode until a node opens it. */
    private static final int WAL_MODE = 2;

    private WalMarker() {}

    /** Writes the next marker, within a transaction. */
    public static void writeNext(SqlConnection db) throws SQLException {
        long before = db.number("PRAGMA user_version");
        db.exec("PRAGMA application_id = " + before);
        db.exec("PRAGMA user_version = " + ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE));
    }

    /** Collects the markers from a WAL frame that holds the database's first page. */
    static void collect(ByteBuffer frame, int page, Set<Integer> markers) {
        if (markers.isEmpty()) {
            markers.add(frame.getInt(page + APPLICATION_ID));
        }
        markers.add(frame.getInt(page + USER_VERSION));
    }

    /**
     * Returns whether a WAL was written for another database file than the one next to it.
     *
     * @param header the header of the database file; null if there is no such file
     */
    public static boolean isForeign(@Nullable ByteBuffer header, WalFile.Summary log) {
        if (log.frames() + log.dropped() == 0) {
            return false;
        }
        return header == null
                || header.get(READ_VERSION) != WAL_MODE
                // The WALs of earlier releases and of other programs have no markers.
                || !log.markers().isEmpty() && !log.markers().contains(header.getInt(USER_VERSION));
    }

    /** Renames a log that belongs to another database file, so that it is retained but not replayed. */
    public static void setAside(Path log) throws IOException {
        var target = log.resolveSibling(log.getFileName() + ".set-aside");
        for (int i = 2; FileLookup.exists(target); i++) {
            target = log.resolveSibling(log.getFileName() + ".set-aside-" + i);
        }
        Files.move(log, target);
        LOG.warn(
                "kontor.db was replaced, for example by a backup: {} belongs to the previous"
                        + " file. The store is opened with the content of the new file; the log is kept as {} and may be deleted",
                log,
                target.getFileName());
    }
}
