package kontor.store.embedded;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.query.ReaderPool.Query;
import kontor.store.embedded.schema.BackupMark;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.DiskErrors;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import kontor.store.embedded.sqlite.SqliteLibrary;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.ContinuousBackup.Restored;
import kontor.store.spi.DocumentJournal;
import kontor.store.spi.SnapshotReader;

/** Reads the files that {@link Backups#copy} writes. */
record Snapshots() implements SnapshotReader {
    private static final byte[] HEADER = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

    @Override
    public Restored restore(Path file, Path folder) throws IOException {
        requireSnapshot(file);
        var copy = folder.resolve("kontor.db");
        PrivateFiles.make(folder);
        SqliteLibrary.load(folder);
        // Only the content, because a backup's files may be read-only.
        var part = Files.createTempFile(folder, "kontor.", ".part");
        try (var out = Files.newOutputStream(part)) {
            Files.copy(file, out);
        }
        Files.move(part, copy);
        try (var db = Sqlite.builder(copy)) {
            var restored = examine(file, db);
            BackupMark.breakOff(db);
            PrivateFiles.sync(copy);
            return restored;
        } catch (SQLException e) {
            if (DiskErrors.isOfDisk(e)) {
                throw new IOException(e);
            }
            throw damaged(file, String.valueOf(e.getMessage()));
        }
    }

    private static void requireSnapshot(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            if (!Arrays.equals(in.readNBytes(HEADER.length), HEADER)) {
                throw noSnapshot(file, "is no SQLite file");
            }
        }
        for (var log : List.of(Path.of(file + "-wal"), Path.of(file + "-log"))) {
            if (Files.exists(log) && Files.size(log) > 0) {
                throw noSnapshot(file, "belongs to a data folder, and lacks the writes in " + log);
            }
        }
    }

    private static Restored examine(Path file, SqlConnection db) throws IOException, SQLException {
        var found = db.first("PRAGMA quick_check(1)", row -> row.getString(1)).orElse("no answer");
        if (!found.equals("ok")) {
            throw damaged(file, found);
        }
        if (db.number("SELECT count(*) FROM sqlite_schema WHERE name = 'k_meta'") == 0) {
            throw noSnapshot(file, "is a database of another kind");
        }
        var copied = SqliteSchema.getMeta(db, SqliteSchema.COPIED);
        var moment = copied.isEmpty() ? Files.getLastModifiedTime(file).toInstant() : Instant.parse(copied);
        return new Restored(moment, 0, true, Integer.parseInt(SqliteSchema.getMeta(db, "shards")), List.of());
    }

    @Override
    public <T> T readJournal(Path file, Function<PlainJournal, T> reading) {
        try (var db = new SqlConnection(Backups.open(file))) {
            var reads = new EmbeddedDocuments.Reads() {
                @Override
                public <R> CompletionStage<R> read(Query<R> query) {
                    try {
                        return CompletableFuture.completedStage(query.run(db));
                    } catch (SQLException e) {
                        return CompletableFuture.failedStage(damaged(file, String.valueOf(e.getMessage())));
                    }
                }
            };
            return reading.apply(new DocumentJournal(new EmbeddedDocuments(
                    (_, _) -> CompletableFuture.failedStage(new IllegalStateException("a snapshot is only read")),
                    reads)));
        } catch (SQLException e) {
            throw damaged(file, String.valueOf(e.getMessage()));
        }
    }

    private static KontorException noSnapshot(Path file, String reason) {
        return new KontorException(
                Code.NO_BACKUP,
                file + " " + reason + "; name a file that ./kontor backup FILE has written, or a backup destination");
    }

    private static KontorException damaged(Path file, String found) {
        return new KontorException(
                Code.BACKUP_DAMAGED, "the snapshot " + file + " is cut or altered (" + found + "); use another one");
    }
}
