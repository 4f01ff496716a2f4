package kontor.store.embedded.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.Semaphore;
import kontor.store.embedded.log.LogReplay;
import kontor.store.embedded.schema.BackupMark;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import org.jspecify.annotations.Nullable;

/** Makes a base while the store is written: a snapshot of the tables in the spool's folder, which is then compressed and sent. */
final class BaseCopier {
    private static final int PIECE_BYTES = 1 << 20;

    private final Recorder recorder;
    private final Catalog catalog;
    private final BackupHealth health;
    /** Held while the store's file is open. */
    private final Semaphore reading = new Semaphore(1);

    private volatile @Nullable SqlConnection source;
    private volatile boolean stopped;

    BaseCopier(Recorder recorder, Catalog catalog, BackupHealth health) {
        this.recorder = recorder;
        this.catalog = catalog;
        this.health = health;
    }

    /** Sends a base. Returns null if the tables have yet to reach a position, or the store is closing. */
    Head.@Nullable Base send(Head.Timeline timeline, long atLeast) throws IOException, SQLException {
        var copy = Files.createTempFile(recorder.folder.path(), "base", SpoolFolder.PART);
        Path packed = null;
        try {
            if (!snapshot(copy, atLeast)) {
                return null;
            }
            var base = examine(copy, timeline);
            var name = Catalog.baseName(timeline.number(), base);
            packed = Files.createTempFile(recorder.folder.path(), "base", SpoolFolder.PART);
            pack(copy, packed, name, timeline.id());
            Files.delete(copy);
            catalog.place().put(name, packed);
            recorder.sizes.sent(name, Files.size(packed));
            health.sentBase(Files.size(packed));
            return base;
        } finally {
            Files.deleteIfExists(copy);
            Files.deleteIfExists(Path.of(copy + "-journal"));
            if (packed != null) {
                Files.deleteIfExists(packed);
            }
        }
    }

    private boolean snapshot(Path copy, long atLeast) throws IOException, SQLException {
        reading.acquireUninterruptibly();
        try (var db = stopped ? null : Sqlite.copier(recorder.database)) {
            source = db;
            if (db == null || stopped || position(db) < atLeast) {
                return false;
            }
            requireRoom(db.number("SELECT (page_count - freelist_count) * page_size"
                    + " FROM pragma_page_count, pragma_freelist_count, pragma_page_size"));
            db.update("VACUUM INTO ?", copy.toString());
            return true;
        } finally {
            source = null;
            reading.release();
        }
    }

    // The copy and its compressed form must not fill the disk under the store.
    private void requireRoom(long bytes) throws IOException {
        long needed = 2 * bytes + Math.min(bytes, Spool.RESERVE_BYTES);
        long free = Files.getFileStore(recorder.folder.path()).getUsableSpace();
        if (free < needed) {
            throw new IOException("a new base needs " + (needed >> 20) + " MiB in " + recorder.folder.path() + ", and "
                    + (free >> 20) + " MiB are free");
        }
    }

    private static long position(SqlConnection db) throws SQLException {
        return BackupMark.read(db, "").offset() + LogReplay.sequence(db);
    }

    private static Head.Base examine(Path copy, Head.Timeline timeline) throws SQLException {
        try (var db = Sqlite.copier(copy)) {
            return new Head.Base(position(db), Math.max(timeline.begun(), BackupMark.time(db)));
        }
    }

    private void pack(Path copy, Path packed, String name, long timelineId) throws IOException {
        long last = Math.ceilDiv(Files.size(copy), PIECE_BYTES) - 1;
        var chain = Piece.seed(name);
        try (var in = Files.newInputStream(copy);
                var out = Files.newOutputStream(packed)) {
            for (long number = 0; number <= last; number++) {
                if (stopped) {
                    throw new IOException("the store is closing");
                }
                var piece = Piece.of(timelineId, number, last, chain, ByteBuffer.wrap(in.readNBytes(PIECE_BYTES)));
                out.write(piece.bytes());
                chain = piece.hash();
            }
        }
    }

    /** Aborts a snapshot, and returns when the store's file is released. */
    void stop() {
        stopped = true;
        var db = source;
        if (db != null) {
            db.setDeadline(System.nanoTime());
        }
        reading.acquireUninterruptibly();
        reading.release();
    }
}
