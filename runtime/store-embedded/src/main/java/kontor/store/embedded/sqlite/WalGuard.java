package kontor.store.embedded.sqlite;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;

/**
 * Keeps SQLite from giving up its write-ahead log (WAL) while the database file may lack pages of it. All checkpoints go through here.
 *
 * <p>A checkpoint that does not reach the end of the WAL counts its frames as copied, and leaves the fsync to a later one. If that fsync
 * fails, the operating system may drop the pages of both. SQLite would still read the earlier ones from the database file, leave them out
 * of its next checkpoint, and then reuse or delete their only good copy.
 */
public final class WalGuard implements AutoCloseable {
    /** The offset of nBackfill, the number of copied frames, in the WAL's index: https://www.sqlite.org/walformat.html */
    private static final int COPIED_FRAMES = 96;

    /** The last connection to close checkpoints the WAL and deletes it, unless that connection is read-only, as this one is. */
    private final SqlConnection keeper;

    /** It stays open as long as SQLite's connections: closing any descriptor of a file releases all locks of the process on it. */
    private final FileChannel indexFile;

    private final Arena arena = Arena.ofShared();
    private final MemorySegment index;

    /**
     * The result of a checkpoint.
     *
     * @param complete whether no reader has held it up
     * @param pages the length of the WAL
     */
    public record Outcome(boolean complete, long pages) {}

    private WalGuard(SqlConnection keeper, FileChannel indexFile) throws IOException {
        this.keeper = keeper;
        this.indexFile = indexFile;
        // Mapped, as SQLite has it, so that it can be changed when the disk takes no writes.
        this.index = indexFile.map(FileChannel.MapMode.READ_WRITE, 0, COPIED_FRAMES + Integer.BYTES, arena);
    }

    /** Guards a database that the writer has opened. Close the guard after all other connections. */
    public static WalGuard of(Path file) throws SQLException, IOException {
        var keeper = Sqlite.readOnly(file);
        try {
            // A connection joins the WAL with its first read.
            keeper.number("PRAGMA user_version");
            var index = Path.of(file.toRealPath() + "-shm");
            return new WalGuard(keeper, FileChannel.open(index, StandardOpenOption.READ, StandardOpenOption.WRITE));
        } catch (SQLException | IOException e) {
            keeper.close();
            throw e;
        }
    }

    /** Copies what no reader still needs into the database file. */
    Outcome copy(SqlConnection db) throws SQLException {
        return checkpoint(db, "PASSIVE");
    }

    /** Copies everything, so that the next transaction begins the WAL again. */
    Outcome restart(SqlConnection db) throws SQLException {
        return checkpoint(db, "RESTART");
    }

    /** Copies everything and empties the WAL. */
    public Outcome truncate(SqlConnection db) throws SQLException {
        return checkpoint(db, "TRUNCATE");
    }

    /** Returns the length of the WAL, without waiting for a checkpoint. */
    static long pages(SqlConnection db) throws SQLException {
        return run(db, "NOOP").pages();
    }

    // Synchronized, so that no checkpoint begins between a failure and its consequence.
    private synchronized Outcome checkpoint(SqlConnection db, String mode) throws SQLException {
        try {
            return run(db, mode);
        } catch (SQLException e) {
            // No frame counts as copied any more: readers, also a backup's, and the next checkpoint use the whole WAL.
            index.set(ValueLayout.JAVA_INT, COPIED_FRAMES, 0);
            VarHandle.fullFence();
            throw e;
        }
    }

    private static Outcome run(SqlConnection db, String mode) throws SQLException {
        try {
            return db.first(
                            "PRAGMA wal_checkpoint(" + mode + ")",
                            row -> new Outcome(row.getLong(1) == 0, row.getLong(2)))
                    .orElseThrow();
        } catch (SQLException e) {
            db.closeStatements();
            throw e;
        }
    }

    /** Lets SQLite delete the WAL when the writer closes. Only for a store that has had no failure. */
    void release() throws SQLException {
        keeper.close();
    }

    @Override
    public void close() throws SQLException, IOException {
        try (indexFile;
                arena) {
            keeper.close();
        }
    }
}
