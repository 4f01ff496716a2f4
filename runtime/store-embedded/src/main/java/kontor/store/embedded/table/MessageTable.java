package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.List;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.SubjectKeys;
import kontor.kernel.rows.WriteConflicts;
import kontor.store.embedded.schema.JsonColumns;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.packed.Deflation;
import org.jspecify.annotations.Nullable;

/** Writes the message log. */
final class MessageTable {
    private static final int IDENTITY_BYTES = 256;

    private final SqlConnection db;
    private final int shards;
    private final RecentRows<Long, String> recentData = new RecentRows<>(String::length);

    /** The positions of the messages that have become pending lately, by source and id. */
    private final RecentRows<List<String>, Long> recentlyPending = new RecentRows<>(_ -> IDENTITY_BYTES);

    private long last;
    private long latest = Long.MIN_VALUE;

    MessageTable(SqlConnection db, int shards) throws SQLException {
        this.db = db;
        this.shards = shards;
        load();
    }

    /** Reads the end of the message log, at startup and after a rollback. */
    void load() throws SQLException {
        recentData.clear();
        recentlyPending.clear();
        last = db.number("SELECT coalesce(max(position), 0) FROM k_message");
        latest = db.first(
                        "SELECT max(accepted) FROM k_message WHERE position >= ? AND typeof(accepted) = 'integer'",
                        row -> row.getObject(1) == null ? Long.MIN_VALUE : row.getLong(1),
                        last / SqliteSchema.BLOCK_SIZE * SqliteSchema.BLOCK_SIZE)
                .orElse(Long.MIN_VALUE);
    }

    /** Returns the position of the next message. */
    long next() {
        return last + 1;
    }

    /** Appends a message that an entity's write caused. It belongs to its subject's shard, whichever shard wrote it. */
    void appendCaused(Message message, EncodedWrite encoded, boolean pending) throws SQLException {
        append(message, encoded, Ids.shard(message.subject(), shards), pending, 0, 0);
    }

    /** Appends such a message that has no runs, and takes its data, hash and cause from the event with this number. */
    void appendDerived(Message message, long event) throws SQLException {
        long added = db.update(
                "INSERT INTO k_message(position, source, id, type, subject, shard, time, accepted, data, hash, depth, reply,"
                        + " event, about, holders) VALUES(?, ?, ?, ?, ?, ?, ?, ?, '', '', ?, ?, ?, ?, ?) ON CONFLICT(id, source) DO NOTHING",
                next(),
                message.source(),
                message.id(),
                message.type(),
                message.subject(),
                Ids.shard(message.subject(), shards),
                TimeColumns.of(message.time()),
                TimeColumns.of(message.accepted()),
                message.depth(),
                JsonColumns.reply(message.replyTo()),
                event,
                SubjectKeys.of(message),
                SubjectKeys.holders(message));
        appended(message, added);
    }

    /** Appends a message, and returns its position. Refused with KON-3009 if its source and id are taken. */
    long append(Message message, EncodedWrite encoded, int shard, boolean pending, long firstRun, int runs)
            throws SQLException {
        var data = encoded.value(message.data());
        var provenance = encoded.provenance(message);
        long added = db.update(
                "INSERT INTO k_message(position, source, id, type, subject, shard, time, accepted, data, hash, cause,"
                        + " depth, reply, pending, first_run, runs, about, holders)"
                        + " VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"
                        + " ON CONFLICT(id, source) DO NOTHING",
                next(),
                message.source(),
                message.id(),
                message.type(),
                message.subject(),
                shard,
                TimeColumns.of(message.time()),
                TimeColumns.of(message.accepted()),
                data.stored(),
                provenance.hash(),
                provenance.cause(),
                message.depth(),
                JsonColumns.reply(message.replyTo()),
                pending ? 1 : null,
                runs == 0 ? null : firstRun,
                runs == 0 ? null : runs,
                SubjectKeys.of(message),
                SubjectKeys.holders(message));
        appended(message, added);
        if (pending || runs > 0) {
            recentData.put(last, data.text());
        }
        if (pending) {
            recentlyPending.put(List.of(message.source(), message.id()), last);
        }
        return last;
    }

    private void appended(Message message, long added) throws SQLException {
        if (added == 0) {
            throw WriteConflicts.identity(message.source(), message.id());
        }
        last++;
        updateBlock(last, TimeColumns.clampedNanos(message.accepted()));
    }

    /** Returns the data of a message with runs if it was written lately. */
    @Nullable
    String recentData(long position) {
        return recentData.get(position);
    }

    /** Returns the data of a message with runs, in UTF-8. */
    byte[] data(long position) throws SQLException {
        var recent = recentData.get(position);
        Object stored = recent != null
                ? recent
                : db.first("SELECT data FROM k_message WHERE position = ?", row -> row.getObject(1), position)
                        .orElseThrow();
        return PackedColumns.utf8(stored, Deflation.NO_BASE);
    }

    private void updateBlock(long position, long accepted) throws SQLException {
        if (position % SqliteSchema.BLOCK_SIZE == 0) {
            db.update(
                    "INSERT OR REPLACE INTO k_block(block, latest) VALUES(?, ?)",
                    position / SqliteSchema.BLOCK_SIZE - 1,
                    latest);
            latest = Long.MIN_VALUE;
        }
        latest = Math.max(latest, accepted);
    }

    /** Returns the position of a message, or 0 if it is not stored. */
    long position(String source, String id) throws SQLException {
        return db.number("SELECT position FROM k_message WHERE id = ? AND source = ?", id, source);
    }

    boolean isPending(String source, String id) throws SQLException {
        return recentlyPending.get(List.of(source, id)) != null
                || db.number("SELECT pending FROM k_message WHERE id = ? AND source = ?", id, source) > 0;
    }

    /** Links a pending message to its runs, and returns its position. */
    long markDispatched(String source, String id, long firstRun, int runs) throws SQLException {
        var known = recentlyPending.take(List.of(source, id));
        long position = known == null ? position(source, id) : known;
        db.update(
                "UPDATE k_message SET pending = NULL, first_run = ?, runs = ? WHERE position = ?",
                runs == 0 ? null : firstRun,
                runs == 0 ? null : runs,
                position);
        return position;
    }
}
