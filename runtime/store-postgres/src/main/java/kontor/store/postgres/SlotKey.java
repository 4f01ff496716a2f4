package kontor.store.postgres;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import kontor.kernel.backend.Slot;
import kontor.store.sql.Sql;

/** The key of a row in the table {@code slot}. Heads, lanes and envelopes change with most records, and have tables of their own. */
record SlotKey(int shard, Kind kind, String name, int step) {
    enum Kind {
        DELAYED(Slot.Delayed.class),
        WAIT(Slot.Wait.class),
        EACH(Slot.Each.class),
        FLOW(Slot.Flow.class),
        SCHEDULE(Slot.Schedule.class);

        private final Class<? extends Slot> type;

        Kind(Class<? extends Slot> type) {
            this.type = type;
        }
    }

    static final String COLUMNS = "shard int, kind text, name text, step int";

    static SlotKey waiting(int shard, String run, int step) {
        return new SlotKey(shard, Kind.WAIT, run, step);
    }

    static SlotKey schedule(int shard, String rule) {
        return new SlotKey(shard, Kind.SCHEDULE, rule, 0);
    }

    void addTo(Unnest keys) {
        keys.add(shard, kind, name, step);
    }

    /** Reads a slot from a row that begins with its kind and its body. */
    static Slot slot(ResultSet row) throws SQLException {
        return Bodies.read(row, 2, Kind.valueOf(row.getString(1)).type);
    }

    static Map<SlotKey, Slot> read(Session session, Set<SlotKey> keys) throws SQLException {
        var wanted = new Unnest(COLUMNS);
        keys.forEach(key -> key.addTo(wanted));
        return session.byKey(
                Sql.of(
                        "SELECT u.kind, body, u.shard, u.name, u.step FROM ",
                        wanted.sql(),
                        ", LATERAL (SELECT body FROM {schema}.slot WHERE shard = u.shard AND kind = u.kind"
                                + " AND name = u.name AND step = u.step LIMIT 1) s"),
                row -> Map.entry(
                        new SlotKey(row.getInt(3), Kind.valueOf(row.getString(1)), Session.text(row, 4), row.getInt(5)),
                        slot(row)));
    }
}
