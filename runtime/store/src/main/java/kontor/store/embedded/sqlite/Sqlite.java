package kontor.store.embedded.sqlite;

import kontor.store.embedded.Settings;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Properties;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteOpenMode;

/** Opens connections. */
public final class Sqlite {
    /** Bytes of a page: measured, larger ones cost more in the log for rows of some hundred bytes. */
    public static final int PAGE_BYTES = 4096;

    /** Milliseconds that a reader waits for a lock before it gives up with SQLITE_BUSY; the writer then asks again. */
    private static final int BUSY_TIMEOUT_MILLIS = 10_000;

    public static final int WRITER_BUSY_TIMEOUT_MILLIS = 2_000;

    /** Has the database give back space, see {@code Vacuum}; for a file without tables, or the next VACUUM. */
    public static final String AUTO_VACUUM = "PRAGMA auto_vacuum = INCREMENTAL";

    private Sqlite() {}

    public static SqlConnection writer(Path file, Settings settings) throws SQLException {
        var db = open(file);
        db.setBusyTimeout(WRITER_BUSY_TIMEOUT_MILLIS);
        db.exec("PRAGMA page_size = " + PAGE_BYTES);
        db.exec(AUTO_VACUUM);
        db.exec("PRAGMA journal_mode = WAL");
        db.exec("PRAGMA synchronous = FULL");
        // The writer begins the log anew between batches itself; SQLite's own way lets it grow.
        db.exec("PRAGMA wal_autocheckpoint = 0");
        // What a long read has made of the log is given back once that has ended.
        db.exec("PRAGMA journal_size_limit = " + 2L * settings.checkpointPages() * PAGE_BYTES);
        db.exec("PRAGMA temp_store = MEMORY");
        db.exec("PRAGMA foreign_keys = OFF");
        db.exec("PRAGMA cache_size = -" + settings.cacheBytes() / 1024);
        db.exec("PRAGMA mmap_size = " + settings.mappedBytes());
        return db;
    }

    public static SqlConnection reader(Path file, Settings settings) throws SQLException {
        var db = open(file);
        db.exec("PRAGMA query_only = ON");
        db.exec("PRAGMA temp_store = MEMORY");
        db.exec("PRAGMA cache_size = -" + settings.cacheBytes() / 8 / 1024);
        db.exec("PRAGMA mmap_size = " + settings.mappedBytes());
        db.enforceDeadline();
        return db;
    }

    /** For checkpoints beside the writer. */
    public static SqlConnection checkpointer(Path file) throws SQLException {
        var db = open(file);
        db.exec("PRAGMA synchronous = FULL");
        return db;
    }

    private static SqlConnection open(Path file) throws SQLException {
        var properties = new Properties();
        // A reader may not be opened read-only: it takes part in the shared memory of the log.
        properties.setProperty("busy_timeout", Integer.toString(BUSY_TIMEOUT_MILLIS));
        // Else the driver follows each INSERT with a query for its row's number.
        properties.setProperty("jdbc.get_generated_keys", "false");
        var config = new SQLiteConfig(properties);
        // One thread at a time uses a connection.
        config.setOpenMode(SQLiteOpenMode.NOMUTEX);
        var connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + file.toAbsolutePath());
        // SQLite commits by itself outside a transaction. The driver would try a BEGIN after each statement.
        connection.getConnectionConfig().setAutoCommit(false);
        return new SqlConnection(connection);
    }
}
