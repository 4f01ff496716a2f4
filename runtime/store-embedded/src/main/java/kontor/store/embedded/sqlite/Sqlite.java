package kontor.store.embedded.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Properties;
import kontor.store.embedded.Settings;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteOpenMode;

/** Opens and configures the connections of the writer, the readers and the checkpointer. */
public final class Sqlite {
    /** In measurements with rows of a few hundred bytes, larger pages cost more in the WAL. */
    public static final int PAGE_BYTES = 4096;

    /** How long a reader waits for a lock before it fails with SQLITE_BUSY. The writer has its own timeout, after which it retries. */
    private static final int BUSY_TIMEOUT_MILLIS = 10_000;

    public static final int WRITER_BUSY_TIMEOUT_MILLIS = 2_000;

    /** Lets the database return space to the file system. It takes effect on a file without tables, or at the next VACUUM. */
    public static final String AUTO_VACUUM = "PRAGMA auto_vacuum = INCREMENTAL";

    /** On macOS a plain fsync leaves the data in the drive's cache. Other systems ignore this. */
    private static final String FULL_FSYNC = "PRAGMA fullfsync = ON";

    /** A sort, as for a new index or for groups, spills to a file beyond the size of the cache. In memory it would have no limit. */
    private static final String SORT_IN_FILES = "PRAGMA temp_store = FILE";

    private Sqlite() {}

    public static SqlConnection writer(Path file, Settings settings) throws SQLException {
        return configured(
                open(file, config()),
                "PRAGMA busy_timeout = " + WRITER_BUSY_TIMEOUT_MILLIS,
                FULL_FSYNC,
                "PRAGMA page_size = " + PAGE_BYTES,
                AUTO_VACUUM,
                "PRAGMA journal_mode = WAL",
                "PRAGMA synchronous = FULL",
                // The writer restarts the WAL itself, between batches. SQLite's automatic checkpoints would let it
                // grow.
                "PRAGMA wal_autocheckpoint = 0",
                // A WAL that has grown during a long read shrinks again afterwards.
                "PRAGMA journal_size_limit = " + 2L * settings.checkpointPages() * PAGE_BYTES,
                SORT_IN_FILES,
                "PRAGMA foreign_keys = OFF",
                "PRAGMA cache_size = -" + settings.cacheBytes() / 1024,
                "PRAGMA mmap_size = " + settings.mappedBytes());
    }

    /** Puts the temporary files of the whole process next to a database: the system's temporary folder may be small, or in memory. */
    public static void spillNextTo(Path file, SqlConnection db) throws IOException {
        var folder = file.toAbsolutePath().resolveSibling("").toString();
        try {
            db.exec("PRAGMA temp_store_directory = '" + folder.replace("'", "''") + "'");
        } catch (SQLException e) {
            throw new IOException(folder + " takes no temporary files", e);
        }
    }

    public static SqlConnection reader(Path file, Settings settings) throws SQLException {
        var db = configured(
                open(file, config()),
                "PRAGMA query_only = ON",
                SORT_IN_FILES,
                "PRAGMA cache_size = -" + settings.cacheBytes() / 8 / 1024,
                "PRAGMA mmap_size = " + settings.mappedBytes());
        db.enforceDeadline();
        return db;
    }

    /** Opens the connection for background checkpoints. */
    public static SqlConnection checkpointer(Path file) throws SQLException {
        return configured(open(file, config()), FULL_FSYNC, "PRAGMA synchronous = FULL");
    }

    /** Opens a read-only connection whose {@link SqlConnection#setDeadline} aborts a {@code VACUUM INTO}. The copy is not synced. */
    public static SqlConnection copier(Path file) throws SQLException {
        var db = configured(readOnly(file), "PRAGMA synchronous = OFF", SORT_IN_FILES);
        db.enforceDeadline();
        return db;
    }

    /** Opens a file that is thrown away if anything fails, and so needs no journal. The caller syncs it. */
    public static SqlConnection builder(Path file) throws SQLException {
        return configured(
                open(file, config()),
                "PRAGMA journal_mode = OFF",
                "PRAGMA synchronous = OFF",
                SORT_IN_FILES,
                "PRAGMA cache_size = -" + Settings.standard().cacheBytes() / 1024);
    }

    /** Opens a connection that cannot change the database file, not even by a checkpoint. */
    static SqlConnection readOnly(Path file) throws SQLException {
        var config = config();
        config.setReadOnly(true);
        return open(file, config);
    }

    private static SqlConnection configured(SqlConnection db, String... pragmas) throws SQLException {
        try {
            for (var pragma : pragmas) {
                db.exec(pragma);
            }
            return db;
        } catch (SQLException e) {
            db.close();
            throw e;
        }
    }

    private static SQLiteConfig config() {
        var properties = new Properties();
        properties.setProperty("busy_timeout", Integer.toString(BUSY_TIMEOUT_MILLIS));
        // Otherwise the driver follows each INSERT with a query for the new row's number.
        properties.setProperty("jdbc.get_generated_keys", "false");
        return new SQLiteConfig(properties);
    }

    private static SqlConnection open(Path file, SQLiteConfig config) throws SQLException {
        // One thread at a time uses a connection.
        config.setOpenMode(SQLiteOpenMode.NOMUTEX);
        var connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + file.toAbsolutePath());
        // Outside a transaction SQLite commits by itself. The driver's auto-commit would try a BEGIN after each
        // statement.
        connection.getConnectionConfig().setAutoCommit(false);
        var db = new SqlConnection(connection);
        var counter = StepCounter.of(file);
        if (counter != null) {
            db.countWith(counter);
        }
        return db;
    }
}
