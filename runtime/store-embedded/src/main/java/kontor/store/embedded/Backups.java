package kontor.store.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import kontor.files.FileLookup;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.log.LogReplay;
import kontor.store.embedded.maintenance.StoreStartup;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import kontor.store.embedded.sqlite.SqliteLibrary;

/** Copies a store from outside its node, whether or not that node is running. */
public final class Backups {
    private static final String READ_ONLY = "1";
    private static final String BUSY_TIMEOUT_MILLIS = "10000";

    private Backups() {}

    /**
     * Copies a consistent snapshot of a folder's store into a new file. A node that is running in the folder continues to write, and its
     * write-ahead log grows until the copy is done. The file appears complete and checked, or not at all, and only its owner can read it.
     * {@code ./kontor restore --from FILE} restores it.
     *
     * <p>Refused with KON-3006 when the target exists or cannot be written, or the folder has no store; with KON-3004 when the store is
     * damaged.
     *
     * @param folder the data folder
     * @param target the file to create
     * @return the size of the copy in bytes
     */
    public static long copy(Path folder, Path target) {
        var source = folder.resolve("kontor.db").toAbsolutePath();
        try {
            if (!FileLookup.exists(source)) {
                throw refused("there is no store in " + folder.toAbsolutePath() + "; name the node's data folder");
            }
            if (FileLookup.exists(target)) {
                throw exists(target);
            }
            SqliteLibrary.load(folder);
            if (StoreStartup.hasForeignWal(source)) {
                throw new KontorException(
                        Code.FOREIGN_WRITE_AHEAD_LOG,
                        source
                                + " was replaced, but the write-ahead log of the previous file is still there: a copy would"
                                + " mix the two. Start the node once, which sets that log aside, or delete " + source
                                + "-wal");
            }
            return writeCopy(source, target.toAbsolutePath());
        } catch (IOException e) {
            throw new KontorException(
                    Code.BACKUP_FAILED,
                    "the backup " + target.toAbsolutePath() + " cannot be written: " + e + "; is the folder"
                            + " there, and does it have space?",
                    e);
        } catch (SQLException e) {
            throw new KontorException(
                    Code.BACKUP_FAILED, "the store " + source + " could not be copied: " + e.getMessage(), e);
        }
    }

    /** Copies a store into an empty folder for inspection. The copying changes no byte in the data folder. */
    public static void copyForReading(Path folder, Path into) throws IOException {
        var lock = folder.resolve("lock");
        try (var channel = FileLookup.exists(lock) ? FileChannel.open(lock, StandardOpenOption.READ) : null) {
            if (!Files.isRegularFile(folder.resolve("kontor.db")) || (channel != null && isLocked(channel))) {
                copy(folder, into.resolve("kontor.db"));
                return;
            }
            // Even a reader would leave SQLite's shared memory behind.
            for (var name : List.of("kontor.db", "kontor.db-wal", "kontor.db-log")) {
                if (FileLookup.exists(folder.resolve(name))) {
                    try (var in = Files.newInputStream(folder.resolve(name))) {
                        Files.copy(in, into.resolve(name));
                    }
                }
            }
        }
    }

    private static boolean isLocked(FileChannel lock) throws IOException {
        try {
            return lock.tryLock(0, Long.MAX_VALUE, true) == null;
        } catch (OverlappingFileLockException e) {
            return true;
        }
    }

    private static long writeCopy(Path source, Path target) throws IOException, SQLException {
        // In the target's folder, so that it can be renamed. SQLite accepts an existing file if it is empty.
        var folder = Objects.requireNonNull(target.getParent(), "an absolute path has a folder");
        var part = Files.createTempFile(folder, target.getFileName() + ".", ".part");
        try {
            // The log is read first: an entry that is overwritten afterwards is in the tables by then.
            var log = new LogReplay(source);
            vacuum(source, part);
            check(source, part);
            try (var copy = new SqlConnection(DriverManager.getConnection("jdbc:sqlite:" + part))) {
                copy.exec("BEGIN");
                log.replayInto(copy);
                SqliteSchema.putMeta(copy, SqliteSchema.COPIED, Instant.now().toString());
                copy.exec("COMMIT");
            }
            PrivateFiles.sync(part);
            if (FileLookup.exists(target)) {
                throw exists(target);
            }
            long bytes = Files.size(part);
            Files.move(part, target);
            syncNameOrDelete(target);
            return bytes;
        } catch (IOException | SQLException | RuntimeException e) {
            Files.deleteIfExists(part);
            Files.deleteIfExists(Path.of(part + "-journal"));
            throw e;
        }
    }

    private static void syncNameOrDelete(Path target) throws IOException {
        try {
            PrivateFiles.syncName(target);
        } catch (IOException e) {
            Files.deleteIfExists(target);
            throw e;
        }
    }

    private static void vacuum(Path source, Path part) throws SQLException {
        try (var connection = open(source)) {
            // The copy of a store of an earlier release gets auto_vacuum. On a store that has it, the pragma would
            // write.
            if (!hasAutoVacuum(connection)) {
                try (var setting = connection.createStatement()) {
                    setting.execute(Sqlite.AUTO_VACUUM);
                }
            }
            try (var statement = connection.prepareStatement("VACUUM INTO ?")) {
                statement.setString(1, part.toString());
                statement.execute();
            }
        }
    }

    private static boolean hasAutoVacuum(Connection connection) throws SQLException {
        try (var statement = connection.createStatement();
                var result = statement.executeQuery("PRAGMA auto_vacuum")) {
            return result.getInt(1) != 0;
        }
    }

    private static void check(Path source, Path part) throws SQLException {
        try (var connection = open(part);
                var statement = connection.createStatement();
                var result = statement.executeQuery("PRAGMA quick_check(1)")) {
            var found = result.next() ? result.getString(1) : "no answer";
            if (!found.equals("ok")) {
                throw new KontorException(
                        Code.STORE_DAMAGED,
                        "the copy of " + source + " is damaged (" + found + "), so the store may be too; keep the"
                                + " existing backups, and check the store with ./kontor doctor");
            }
        }
    }

    // Read-only: the last connection to close checkpoints the WAL, and only the node may do that.
    static Connection open(Path file) throws SQLException {
        var properties = new Properties();
        properties.setProperty("open_mode", READ_ONLY);
        properties.setProperty("busy_timeout", BUSY_TIMEOUT_MILLIS);
        return DriverManager.getConnection("jdbc:sqlite:" + file, properties);
    }

    private static KontorException exists(Path target) {
        return refused(target.toAbsolutePath() + " exists already; a backup needs a new file, so choose another name");
    }

    private static KontorException refused(String message) {
        return new KontorException(Code.BACKUP_FAILED, message);
    }
}
