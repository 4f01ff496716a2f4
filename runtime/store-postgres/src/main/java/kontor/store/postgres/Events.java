package kontor.store.postgres;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Cause;
import kontor.kernel.model.Json;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.store.sql.Sql;

/** Reads the histories of entities. */
final class Events {
    /** The versions that the index of steps leaves out, so that most entities do not pay for it. */
    static final int UNINDEXED = 64;

    private static final int CHUNK = 64;
    private static final String SELECT =
            "SELECT version, time, kind, change, cause, run, step, request, hash FROM {schema}.event WHERE ";
    private static final String HAS_INDEX =
            "EXISTS (SELECT FROM pg_index WHERE indexrelid = to_regclass('{schema}.event_step') AND indisvalid)";

    private Events() {}

    /** Returns a page of the events with a version above {@code after}, in order. */
    static List<EntityEvent> page(Session session, NounTable table, String id, long after, int limit)
            throws SQLException {
        var page = new PageItems<EntityEvent>(limit, event -> Sizes.of(event.change()));
        long last = after;
        while (!page.isFull()) {
            int room = page.room();
            var events = read(session, table, id, Sql.of("> ", Sql.value(last), " ORDER BY version"), room);
            if (!events.stream().allMatch(page::add) || events.size() < room) {
                break;
            }
            last = events.getLast().version();
        }
        return page.items();
    }

    /** Passes on the events up to a version, oldest first. */
    static void replay(Session session, NounTable table, String id, long version, Consumer<EntityEvent> events)
            throws SQLException {
        for (long last = 0; last < version; ) {
            var some = read(session, table, id, Sql.of("> ", Sql.value(last), " ORDER BY version"), CHUNK);
            some.stream().filter(event -> event.version() <= version).forEach(events);
            last = some.size() < CHUNK ? version : some.getLast().version();
        }
    }

    static Optional<EntityEvent> ofStep(Session session, NounTable table, String id, StepKey key) throws SQLException {
        var values = List.<Object>of(table.number(), id, key.run(), key.step());
        // Without statistics, the planner might take the primary key for both parts; the expressions rule that out.
        var indexed = new Sql(
                SELECT + "noun + 0 = ? AND id || '' = ? AND run = ? AND step = ? AND version > " + UNINDEXED + " AND "
                        + HAS_INDEX,
                values);
        var others = new Sql(
                SELECT + "noun = ? AND id = ? AND run = ? AND step = ? AND version <= CASE WHEN " + HAS_INDEX + " THEN "
                        + UNINDEXED + " ELSE " + Long.MAX_VALUE + " END",
                values);
        return session.indexed(Sql.of(indexed, " UNION ALL ", others), Events::event).stream()
                .findFirst();
    }

    private static List<EntityEvent> read(Session session, NounTable table, String id, Sql versions, int limit)
            throws SQLException {
        return session.indexed(
                Sql.of(
                        new Sql(SELECT + "noun = ? AND id = ? AND version ", List.of(table.number(), id)),
                        versions,
                        " LIMIT ",
                        Sql.value(limit)),
                Events::event);
    }

    private static EntityEvent event(ResultSet row) throws SQLException {
        return new EntityEvent(
                row.getLong(1),
                Times.instant(row.getBigDecimal(2)),
                EntityEvent.Kind.valueOf(row.getString(3).toUpperCase(Locale.ROOT)),
                (ObjectNode) Json.parseOwn(Session.text(row, 4)),
                row.getString(5) == null ? null : Bodies.read(row, 5, Cause.class),
                new StepKey(Session.text(row, 6), row.getInt(7), Session.text(row, 8)),
                Session.text(row, 9));
    }
}
