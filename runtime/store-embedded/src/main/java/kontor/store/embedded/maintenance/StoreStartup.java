package kontor.store.embedded.maintenance;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.Collection;
import java.util.function.UnaryOperator;
import kontor.files.FileLookup;
import kontor.files.PrivateFiles;
import kontor.kernel.model.NounModel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.Settings;
import kontor.store.embedded.log.Corruption;
import kontor.store.embedded.log.LogFile;
import kontor.store.embedded.log.LogReplay;
import kontor.store.embedded.schema.BackupMark;
import kontor.store.embedded.schema.NounCatalog;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.DiskErrors;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.Sqlite;
import kontor.store.embedded.sqlite.WalFile;
import kontor.store.embedded.sqlite.WalGuard;
import kontor.store.embedded.sqlite.WalMarker;
import kontor.store.spi.ContinuousBackup;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The steps of opening a store: checking its files, migrating its tables, replaying its log and beginning a new one. */
public final class StoreStartup {
    private static final Logger LOG = LoggerFactory.getLogger(StoreStartup.class);
    private static final byte[] MAGIC = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);
    private static final int HEADER = 100;
    /** After a crash, files up to this multiple of {@link Settings#checkBytes} are checked in full. */
    private static final int CRASH_CHECK_FACTOR = 8;

    /** A running node may restart its WAL between the read of the header and that of the WAL, but not at every attempt. */
    private static final int ATTEMPTS = 3;

    private StoreStartup() {}

    /** Refused with KON-3726 if a restore into the folder has not finished. */
    public static void refuseUnfinishedRestore(Path folder) throws IOException {
        if (FileLookup.exists(folder.resolve(ContinuousBackup.UNFINISHED))) {
            throw new KontorException(
                    Code.RESTORE_UNFINISHED,
                    "a restore into " + folder.toAbsolutePath() + " was interrupted; run ./kontor restore again");
        }
    }

    /** Checks the files before SQLite opens them, because SQLite would silently drop invalid frames of the WAL. */
    public static void check(Path file, Settings settings) throws IOException {
        var header = FileLookup.exists(file) && Files.size(file) > 0 ? header(file) : null;
        var wal = wal(file);
        var log = WalFile.read(wal);
        if (WalMarker.isForeign(header, log)) {
            if (FileLookup.exists(LogFile.of(file))) {
                WalMarker.setAside(LogFile.of(file));
            }
            WalMarker.setAside(wal);
            Files.deleteIfExists(file.resolveSibling(file.getFileName() + "-shm"));
        } else {
            checkWal(wal, log, settings);
            WalFile.rewrite(wal, log.last());
        }
        if (header == null) {
            PrivateFiles.syncPath(file.toAbsolutePath().resolveSibling(""));
        }
    }

    /** Returns the refusal of a start that has failed. A failure of the disk is no reason to go back to a backup. */
    public static KontorException refusal(Path file, Exception failure) {
        return failure instanceof IOException || DiskErrors.isOfDisk(failure)
                ? new KontorException(
                        Code.FOLDER_UNUSABLE,
                        file + " cannot be used: " + failure
                                + "; the node needs to read and write there. Check the disk and its free space, then start again",
                        failure)
                : new KontorException(
                        Code.STORE_DAMAGED,
                        file + " cannot be opened: " + failure.getMessage() + ". Restore it from a backup",
                        failure);
    }

    /** Returns whether SQLite would replay a WAL that belongs to another database file. A node may be running on the store. */
    public static boolean hasForeignWal(Path file) throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            if (!WalMarker.isForeign(header(file), WalFile.read(wal(file)))) {
                return false;
            }
        }
        return true;
    }

    private static Path wal(Path file) {
        return file.resolveSibling(file.getFileName() + "-wal");
    }

    private static ByteBuffer header(Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.READ)) {
            var header = ByteBuffer.allocate(HEADER);
            while (header.hasRemaining() && channel.read(header) >= 0) {
                // The condition reads.
            }
            var magic = new byte[MAGIC.length];
            header.get(0, magic);
            int page = header.getShort(16) & 0xffff;
            int size = page == 1 ? 65536 : page;
            if (!java.util.Arrays.equals(magic, MAGIC)) {
                throw Corruption.at(file, 0, "it does not begin with a SQLite header");
            }
            if (size < 512 || Integer.bitCount(size) != 1 || channel.size() < size) {
                throw Corruption.at(file, 16, "its page size of " + size + " bytes is invalid");
            }
            return header;
        }
    }

    private static void checkWal(Path wal, WalFile.Summary found, Settings settings) {
        if (found.lost() && !settings.acceptLoss()) {
            throw Corruption.at(
                    wal,
                    found.offset(),
                    found.lostCommits() + " commits after it cannot be read, and all but the last were acknowledged");
        }
        if (found.lost()) {
            LOG.warn("{} commits in {} are discarded, as configured", found.lostCommits(), wal);
        } else if (found.dropped() > 0) {
            LOG.info("{} frames of an unfinished write in {} were dropped", found.dropped(), wal);
        }
    }

    /** Checks and migrates the database and replays the log, once SQLite has opened the file. The migrations go to {@code migrated}. */
    public static NounCatalog prepare(
            SqlConnection db,
            WalGuard wal,
            Path file,
            Collection<NounModel> models,
            int shards,
            Settings settings,
            LoggedStatements migrated)
            throws SQLException, IOException {
        Sqlite.spillNextTo(file, db);
        checkIntegrity(db, file, settings);
        Vacuum.enable(db, file, settings);
        // The frames that an unfinished write left in the WAL must not be mistaken for lost commits after the next
        // crash.
        wal.truncate(db);
        db.exec("BEGIN IMMEDIATE");
        WalMarker.writeNext(db);
        db.recordInto(migrated);
        SqliteSchema.prepare(db, shards, file.toString());
        db.recordInto(null);
        new LogReplay(file).recover(db, settings);
        SqliteSchema.putClean(db, false);
        BackupMark.breakOff(db);
        db.recordInto(migrated);
        var nouns = NounCatalog.prepare(db, models);
        db.recordInto(null);
        db.exec("COMMIT");
        SubjectIndexing.complete(db, wal);
        return nouns;
    }

    /** Begins the log, after {@link #prepare}. */
    public static LogFile beginLog(SqlConnection db, WalGuard wal, Path file, UnaryOperator<FileChannel> disk)
            throws SQLException, IOException {
        var log = LogReplay.begin(db, file, disk);
        try {
            // The marker reaches the database file at once, so that any earlier copy now counts as another file.
            wal.truncate(db);
            return log;
        } catch (SQLException e) {
            log.close();
            throw e;
        }
    }

    private static void checkIntegrity(SqlConnection db, Path file, Settings settings) throws SQLException {
        long bytes = db.number("SELECT page_count * page_size FROM pragma_page_count, pragma_page_size");
        if (db.number("SELECT count(*) FROM sqlite_schema WHERE name = 'k_meta'") == 0 && bytes <= Sqlite.PAGE_BYTES) {
            return;
        }
        var clean = SqliteSchema.isClean(db);
        if (bytes > settings.checkBytes() * (clean ? 1 : CRASH_CHECK_FACTOR)) {
            return;
        }
        long begun = System.nanoTime();
        var problem = db.first("PRAGMA quick_check(1)", row -> row.getString(1)).orElse("ok");
        if (!problem.equals("ok")) {
            throw new KontorException(
                    Code.STORE_DAMAGED,
                    file + " is damaged: " + problem + ". Keep a copy of the folder, then restore the last backup");
        }
        LOG.debug("{} bytes checked in {} ms", bytes, (System.nanoTime() - begun) / 1_000_000);
    }
}
