package kontor.store.embedded.sqlite;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ties a write-ahead log to its database file. SQLite replays any log that lies beside a database, also one that another file
 * has left there: a backup copied over the file of a killed node would be undone, or mixed with newer pages.
 *
 * <p>So each log begins with a transaction that writes two numbers into the header of the database, which SQLite leaves to
 * applications: a new random mark, and the one before it. The database file then has one of the marks in its log: the one
 * before, or a newer one that a checkpoint has copied.
 */
public final class WalMarker {
    private static final Logger LOG = LoggerFactory.getLogger(WalMarker.class);
    // Offsets in a database's first page: https://www.sqlite.org/fileformat2.html#the_database_header
    private static final int READ_VERSION = 19;
    private static final int USER_VERSION = 60;
    private static final int APPLICATION_ID = 68;
    /** The read version of a database that has a log. A copy made by VACUUM INTO has none until a node opens it. */
    private static final int WAL_MODE = 2;

    private WalMarker() {}

    /** Within a transaction: the next mark. */
    public static void writeNext(SqlConnection db) throws SQLException {
        long before = db.number("PRAGMA user_version");
        db.exec("PRAGMA application_id = " + before);
        db.exec("PRAGMA user_version = " + ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE));
    }

    /** Takes the marks from a log's frame of the first page. */
    static void collect(ByteBuffer frame, int page, Set<Integer> markers) {
        if (markers.isEmpty()) {
            markers.add(frame.getInt(page + APPLICATION_ID));
        }
        markers.add(frame.getInt(page + USER_VERSION));
    }

    /**
     * Whether a log was written for another database file than the one it lies beside.
     *
     * @param header how the database file begins, null where there is none
     */
    public static boolean isForeign(@Nullable ByteBuffer header, WalFile.Summary log) {
        if (log.frames() + log.dropped() == 0) {
            return false;
        }
        return header == null
                || header.get(READ_VERSION) != WAL_MODE
                // Releases before the marks, and other programs, leave logs without any.
                || !log.markers().isEmpty() && !log.markers().contains(header.getInt(USER_VERSION));
    }

    /** Keeps a log that belongs to another file under another name, where it is not replayed. */
    public static void setAside(Path log) throws IOException {
        var target = log.resolveSibling(log.getFileName() + ".set-aside");
        for (int i = 2; Files.exists(target); i++) {
            target = log.resolveSibling(log.getFileName() + ".set-aside-" + i);
        }
        Files.move(log, target);
        LOG.warn(
                "kontor.db was replaced, for example by a backup: {} belongs to the file that was there"
                        + " before. The store is opened as the new file has it; the log is kept as {} and may be deleted",
                log,
                target.getFileName());
    }
}
