package kontor.store.embedded.log;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import kontor.files.FileLookup;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.store.embedded.Settings;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.LoggedStatements;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.sqlite.WalMarker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replays a {@link LogFile} into the tables, at startup or for a backup. The tables store the id of their log and the sequence number of
 * the last entry that they contain. Each start begins a log with a new id.
 */
public final class LogReplay {
    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);
    private static final String ID = "log";
    private static final String SEQUENCE = "log place";

    private final Path path;
    private final byte[] content;

    /** Reads the log of a database file. A missing log counts as empty. */
    public LogReplay(Path database) throws IOException {
        this.path = LogFile.of(database);
        this.content = read(path);
    }

    private static byte[] read(Path path) throws IOException {
        try {
            return Files.readAllBytes(path);
        } catch (NoSuchFileException e) {
            return new byte[0];
        }
    }

    /** Records, within a transaction, that the tables contain all entries up to this sequence number. */
    static void putSequence(SqlConnection db, long sequence) throws SQLException {
        SqliteSchema.putMeta(db, SEQUENCE, Long.toString(sequence));
    }

    /** Returns the id of the tables' log; empty if they are complete without one. */
    public static String id(SqlConnection db) throws SQLException {
        return SqliteSchema.getMeta(db, ID);
    }

    /** Returns the sequence number of the last entry that the tables contain. */
    public static long sequence(SqlConnection db) throws SQLException {
        var sequence = SqliteSchema.getMeta(db, SEQUENCE);
        return sequence.isEmpty() ? 0 : Long.parseLong(sequence);
    }

    /** Returns the entry that a replay takes for a sequence number, if the file has one. */
    public LogFile.@Nullable Entry entry(long log, long sequence) {
        return LogFile.entries(content).stream()
                .filter(entry -> entry.log() == log && entry.sequence() == sequence)
                .findFirst()
                .orElse(null);
    }

    /** Records that the tables are complete without a log. */
    public static void detach(SqlConnection db) throws SQLException {
        SqliteSchema.putMeta(db, ID, "");
    }

    /** Replays the log at startup, within a transaction. Refused with KON-3004 if acknowledged entries are lost. */
    public void recover(SqlConnection db, Settings settings) throws SQLException, IOException {
        var id = SqliteSchema.getMeta(db, ID);
        var entries = LogFile.entries(content);
        if (!id.isEmpty() && !FileLookup.exists(path)) {
            LOG.warn(
                    "{} is missing, and the store was not closed cleanly: its last writes may be lost. Copy a store with ./kontor backup",
                    path);
        } else if (!entries.isEmpty() && entries.stream().noneMatch(entry -> isOf(id, entry))) {
            WalMarker.setAside(path);
        }
        var damage = replay(db, entries);
        if (damage != null) {
            if (!settings.acceptLoss()) {
                throw damage;
            }
            LOG.warn("entries of {} are discarded, as configured: {}", path, damage.getMessage());
        }
    }

    /** Replays the log, within a transaction, into a copy of the tables that was made after the log was read. */
    public void replayInto(SqlConnection copy) throws SQLException, IOException {
        var damage = replay(copy, LogFile.entries(content));
        // In the log of a running node, a gap is an entry that was being written.
        if (damage != null && Arrays.equals(content, read(path))) {
            throw damage;
        }
        detach(copy);
    }

    private static boolean isOf(String id, LogFile.Entry entry) {
        return id.equals(Long.toString(entry.log()));
    }

    // Each entry is written after the fsync of the previous one, so a crash can tear the last entry but leaves no gap.
    private @Nullable KontorException replay(SqlConnection db, List<LogFile.Entry> entries) throws SQLException {
        var id = SqliteSchema.getMeta(db, ID);
        if (id.isEmpty()) {
            return null;
        }
        long from = Long.parseLong(SqliteSchema.getMeta(db, SEQUENCE));
        var bySequence = new TreeMap<Long, LogFile.Entry>();
        // A write that failed may have left a whole entry. Its successor has the same number, and overwrites or
        // precedes it.
        entries.stream()
                .filter(entry -> isOf(id, entry))
                .forEach(entry -> bySequence.putIfAbsent(entry.sequence(), entry));
        long sequence = from;
        while (bySequence.containsKey(sequence + 1)) {
            LoggedStatements.replay(
                    Objects.requireNonNull(bySequence.get(sequence + 1)).statements(), db);
            sequence++;
        }
        putSequence(db, sequence);
        LOG.debug("{} entries of {} were applied to the tables", sequence - from, path);
        var last = bySequence.get(sequence);
        int lost = bySequence.tailMap(sequence, false).size();
        return lost == 0
                ? null
                : Corruption.at(
                        path,
                        last == null ? 0 : last.end(),
                        "entry " + (sequence + 1) + " was acknowledged and cannot be read, and " + lost
                                + " later ones depend on it");
    }

    /** Begins an empty log. The tables must have committed all of the previous one. */
    public static LogFile begin(SqlConnection db, Path database, UnaryOperator<FileChannel> disk)
            throws SQLException, IOException {
        var path = LogFile.of(database);
        // The id is unguessable, so that stored bytes cannot pass for an entry.
        long id = new SecureRandom().nextLong();
        // The previous log is given up for a WAL that may be new, and SQLite ignores a failure to sync its name.
        PrivateFiles.syncName(database);
        var channel = disk.apply(PrivateFiles.openEmpty(path, database));
        try {
            channel.force(true);
            PrivateFiles.syncName(path);
            db.exec("BEGIN IMMEDIATE");
            SqliteSchema.putMeta(db, ID, Long.toString(id));
            putSequence(db, 0);
            db.exec("COMMIT");
            return new LogFile(path, channel, id);
        } catch (SQLException | IOException e) {
            channel.close();
            throw e;
        }
    }
}
