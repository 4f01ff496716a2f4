package kontor.store.embedded.sqlite;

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

    private Sqlite() {}

    public static SqlConnection writer(Path file, Settings settings) throws SQLException {
        var db = open(file);
        db.setBusyTimeout(WRITER_BUSY_TIMEOUT_MILLIS);
        db.exec("PRAGMA page_size = " + PAGE_BYTES);
        db.exec(AUTO_VACUUM);
        db.exec("PRAGMA journal_mode = WAL");
        db.exec("PRAGMA synchronous = FULL");
        // The writer restarts the WAL itself, between batches. SQLite's automatic checkpoints would let it grow.
        db.exec("PRAGMA wal_autocheckpoint = 0");
        // A WAL that has grown during a long read shrinks again afterwards.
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

    /** Opens the connection for background checkpoints. */
    public static SqlConnection checkpointer(Path file) throws SQLException {
        var db = open(file);
        db.exec("PRAGMA synchronous = FULL");
        return db;
    }

    private static SqlConnection open(Path file) throws SQLException {
        var properties = new Properties();
        // A reader must not be opened read-only, because it takes part in the WAL's shared memory.
        properties.setProperty("busy_timeout", Integer.toString(BUSY_TIMEOUT_MILLIS));
        // Otherwise the driver follows each INSERT with a query for the new row's number.
        properties.setProperty("jdbc.get_generated_keys", "false");
        var config = new SQLiteConfig(properties);
        // One thread at a time uses a connection.
        config.setOpenMode(SQLiteOpenMode.NOMUTEX);
        var connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + file.toAbsolutePath());
        // Outside a transaction SQLite commits by itself. The driver's auto-commit would try a BEGIN after each
        // statement.
        connection.getConnectionConfig().setAutoCommit(false);
        return new SqlConnection(connection);
    }
}
