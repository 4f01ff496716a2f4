package kontor.store.embedded.table;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityEvent.Kind;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Translation;
import kontor.store.embedded.schema.PackedColumns;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.schema.TimeColumns;
import kontor.store.embedded.sqlite.SqlConnection;
import org.apache.commons.collections4.map.LRUMap;
import org.jspecify.annotations.Nullable;

/** Writes entities: their events and their rows. */
public final class EntityTable {
    private static final int MAX_CACHED = 65_536;
    private final SqlConnection db;
    private final Map<Key, Head> heads = new LRUMap<>(MAX_CACHED, 1024);
    private final Map<Integer, Long> lastRows = new HashMap<>();
    private final RecentRows<Long, String> longChanges = new RecentRows<>(String::length);
    private long last;

    EntityTable(SqlConnection db) throws SQLException {
        this.db = db;
        load();
    }

    private record Key(int noun, String id) {}

    /** An entity's row number, its version, and the number of its last event. */
    public record Head(long row, long version, long event) {
        static final Head NONE = new Head(0, 0, 0);
    }

    /** An event that was added, its number, and its change as text. */
    record Appended(EntityEvent event, long number, String change) {
        boolean isLong() {
            return PackedColumns.isLong(change);
        }

        /** Returns whether the message has this event's hash and cause, and its change as data. */
        @SuppressWarnings("ReferenceEquality") // Equal trees may differ in the order of their members.
        boolean holds(Message message) {
            return message.hash().equals(event.hash())
                    && Objects.equals(message.cause(), event.cause())
                    && (message.data() == event.change()
                            || Json.text(message.data()).equals(change));
        }
    }

    void load() throws SQLException {
        heads.clear();
        lastRows.clear();
        longChanges.clear();
        last = db.number("SELECT coalesce(max(event), 0) FROM k_event");
    }

    long version(SqliteNounTable table, String id) throws SQLException {
        return head(table, new Key(table.number(), id)).version();
    }

    /** Adds the event, and writes the row unless a later write has {@code overwritten} it. */
    Appended apply(SqliteNounTable table, Stored stored, EncodedWrite encoded, boolean overwritten, VectorTable vectors)
            throws SQLException {
        var key = new Key(table.number(), stored.id());
        var event = stored.event();
        var change = encoded.value(event.change());
        var head = event.version() == 1 ? Head.NONE : head(table, key);
        long row = head.version() == 0 ? nextRow(table) : head.row();
        long number = append(table.number(), row, head, event, change.stored(), encoded.provenance(event));
        if (!overwritten) {
            write(table, stored, row, number);
        }
        heads.put(key, new Head(row, event.version(), number));
        if (event.kind() == Kind.DELETED) {
            vectors.drop(table, row, event.version());
        }
        var appended = new Appended(event, number, change.text());
        if (appended.isLong()) {
            longChanges.put(number, change.text());
        }
        return appended;
    }

    /** Deletes an entity's row, vector and events, if it has any. */
    void purge(SqliteNounTable table, String id, WriterTables tables) throws SQLException {
        var key = new Key(table.number(), id);
        var head = head(table, key);
        var copies = new EventCopies(tables, id);
        for (long event = head.event(); event != 0; ) {
            long previous = db.number("SELECT previous FROM k_event WHERE event = ?", event);
            copies.detachFrom(event);
            longChanges.take(event);
            // The next number is derived from the newest event, and packed steps may name a deleted one.
            db.update(
                    event == last
                            ? "UPDATE k_event SET entity = 0, change = '{}', cause = NULL WHERE event = ?"
                            : "DELETE FROM k_event WHERE event = ?",
                    event);
            event = previous;
        }
        db.update("DELETE FROM k_mark WHERE noun = ? AND entity = ?", table.number(), head.row());
        db.update("DELETE FROM " + table.relation() + " WHERE _row = ?", head.row());
        tables.vectors.drop(table, head.row(), head.version() + 1);
        heads.remove(key);
    }

    /** Returns the change of a long event if it was written lately. */
    @Nullable
    String recentChange(long event) {
        return longChanges.get(event);
    }

    /** Returns the change of a long event, as a value of its column; null if the event is missing. */
    @Nullable
    Object change(long event) throws SQLException {
        var recent = longChanges.get(event);
        return recent == null ? readChange(db, event) : recent;
    }

    static @Nullable Object readChange(SqlConnection db, long event) throws SQLException {
        return db.first("SELECT change FROM k_event WHERE event = ?", row -> row.getObject(1), event)
                .orElse(null);
    }

    private Head head(SqliteNounTable table, Key key) throws SQLException {
        var known = heads.get(key);
        return known != null ? known : readHead(db, table, key.id()).orElse(Head.NONE);
    }

    public static Optional<Head> readHead(SqlConnection db, SqliteNounTable table, String id) throws SQLException {
        return db.first(
                "SELECT _row, _version, _head FROM " + table.relation() + " WHERE id = ?",
                row -> new Head(row.getLong(1), row.getLong(2), row.getLong(3)),
                id);
    }

    private long nextRow(SqliteNounTable table) throws SQLException {
        var known = lastRows.get(table.number());
        long next = (known == null ? db.number("SELECT coalesce(max(_row), 0) FROM " + table.relation()) : known) + 1;
        lastRows.put(table.number(), next);
        return next;
    }

    private long append(
            int noun, long row, Head head, EntityEvent event, Object change, EncodedWrite.Provenance provenance)
            throws SQLException {
        long number = last + 1;
        db.update(
                "INSERT INTO k_event(event, noun, entity, version, time, kind, change, cause, run, step, request, hash,"
                        + " previous) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                number,
                noun,
                row,
                event.version(),
                TimeColumns.of(event.time()),
                event.kind().word(),
                change,
                provenance.cause(),
                event.key().run(),
                event.key().step(),
                PackedColumns.hash(event.key().hash()),
                provenance.hash(),
                head.version() == 0 ? null : head.event());
        if (event.version() % SqliteSchema.MARK_INTERVAL == 0 || Tombstone.of(event) != null) {
            db.update(
                    "INSERT INTO k_mark(noun, entity, version, event) VALUES(?, ?, ?, ?)",
                    noun,
                    row,
                    event.version(),
                    number);
        }
        last = number;
        return number;
    }

    private void write(SqliteNounTable table, Stored stored, long row, long event) throws SQLException {
        var after = stored.after();
        var fresh = stored.before().version() == 0 || Tombstone.is(after);
        var created = fresh || stored.event().kind() == Kind.CREATED;
        var columns = created
                ? table.columns()
                : table.changed(
                        Translation.members(table.noun().shape(), stored.event().change()));
        var values = new ArrayList<@Nullable Object>();
        if (fresh) {
            values.add(row);
            values.add(stored.id());
            values.add(after.version());
            values.add(event);
            values.add(TimeColumns.of(after.createdAt()));
        } else {
            if (created) {
                values.add(TimeColumns.of(after.createdAt()));
            }
            values.add(after.version());
            values.add(event);
        }
        values.add(TimeColumns.of(after.updatedAt()));
        var staysLive =
                !fresh && !created && !after.deleted() && !stored.before().deleted();
        if (!staysLive) {
            values.add(after.deleted() ? 1 : 0);
        }
        values.add(after.hash());
        SqliteNounTable.values(columns, stored.stateIn(table.noun()), values);
        if (!fresh) {
            values.add(row);
        }
        if (staysLive) {
            db.update(table.updateLive(columns), values.toArray());
        } else {
            db.update(fresh ? table.insert() : created ? table.replace() : table.update(columns), values.toArray());
        }
    }
}
