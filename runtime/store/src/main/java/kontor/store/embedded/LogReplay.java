package kontor.store.embedded;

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
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings tables up to the end of their {@link LogFile}, at a start or in a backup. The tables store the id of their log and the place of
 * the last entry that they have; each start begins a log with a new id.
 */
final class LogReplay {
    private static final Logger LOG = LoggerFactory.getLogger(LogReplay.class);
    private static final String ID = "log";
    private static final String PLACE = "log place";

    private final Path path;
    private final byte[] content;

    /** Reads the log of a database file; a missing one is empty. */
    LogReplay(Path database) throws IOException {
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

    /** Within a transaction: the tables have the entries up to this place. */
    static void reached(Db db, long place) throws SQLException {
        Schema.put(db, PLACE, Long.toString(place));
    }

    /** The tables are complete without a log. */
    static void detach(Db db) throws SQLException {
        Schema.put(db, ID, "");
    }

    /** At a start, within a transaction. Refused with KON-3004 where acknowledged entries are lost. */
    void recover(Db db, Settings settings) throws SQLException, IOException {
        var id = Schema.get(db, ID);
        var entries = LogFile.entries(content);
        if (!id.isEmpty() && !Files.exists(path)) {
            LOG.warn(
                    "{} is missing, and the store was not closed in order: the writes of its last moments may be lost. Copy a store with ./kontor backup",
                    path);
        } else if (!entries.isEmpty() && entries.stream().noneMatch(entry -> isOf(id, entry))) {
            LogMark.setAside(path);
        }
        var damage = replay(db, entries);
        if (damage != null) {
            if (!settings.acceptLoss()) {
                throw damage;
            }
            LOG.warn("entries of {} are given up, as configured: {}", path, damage.getMessage());
        }
    }

    /** In a copy of the tables that was made after the log was read, within a transaction. */
    void complete(Db copy) throws SQLException, IOException {
        var damage = replay(copy, LogFile.entries(content));
        // In the log of a node at work, a gap is an entry that was being written.
        if (damage != null && Arrays.equals(content, read(path))) {
            throw damage;
        }
        detach(copy);
    }

    private static boolean isOf(String id, LogFile.Entry entry) {
        return id.equals(Long.toString(entry.log()));
    }

    // Each entry follows the fsync of the one before: a crash can tear the last, but leaves no gap.
    private @Nullable KontorException replay(Db db, List<LogFile.Entry> entries) throws SQLException {
        var id = Schema.get(db, ID);
        if (id.isEmpty()) {
            return null;
        }
        long from = Long.parseLong(Schema.get(db, PLACE));
        var byPlace = new TreeMap<Long, LogFile.Entry>();
        entries.stream().filter(entry -> isOf(id, entry)).forEach(entry -> byPlace.put(entry.place(), entry));
        long place = from;
        while (byPlace.containsKey(place + 1)) {
            Statements.repeat(Objects.requireNonNull(byPlace.get(place + 1)).statements(), db);
            place++;
        }
        reached(db, place);
        LOG.debug("{} entries of {} were applied to the tables", place - from, path);
        var last = byPlace.get(place);
        int lost = byPlace.tailMap(place, false).size();
        return lost == 0
                ? null
                : Corruption.at(
                        path,
                        last == null ? 0 : last.end(),
                        "entry " + (place + 1) + " was acknowledged and cannot be read, and " + lost
                                + " later ones depend on it");
    }

    /** Begins an empty log, once the tables have committed all of the one before. */
    static LogFile begin(Db db, Path database, UnaryOperator<FileChannel> disk) throws SQLException, IOException {
        var path = LogFile.of(database);
        // Not to be guessed: stored bytes must not pass for an entry.
        long id = new SecureRandom().nextLong();
        var channel = disk.apply(DataFolder.openEmpty(path, database));
        try {
            channel.force(true);
            DataFolder.syncName(path);
            db.exec("BEGIN IMMEDIATE");
            Schema.put(db, ID, Long.toString(id));
            reached(db, 0);
            db.exec("COMMIT");
            return new LogFile(path, channel, id);
        } catch (SQLException | IOException e) {
            channel.close();
            throw e;
        }
    }
}
