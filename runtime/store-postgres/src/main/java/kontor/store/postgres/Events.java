package kontor.store.postgres;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Cause;
import kontor.kernel.model.Json;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.store.sql.Sql;

/** Reads the histories of entities. */
final class Events {
    private static final int CHUNK = 64;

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

    static Optional<EntityEvent> last(Session session, NounTable table, String id, Predicate<EntityEvent> test)
            throws SQLException {
        for (long below = Long.MAX_VALUE; ; ) {
            var some = read(session, table, id, Sql.of("< ", Sql.value(below), " ORDER BY version DESC"), CHUNK);
            var found = some.stream().filter(test).findFirst();
            if (found.isPresent() || some.size() < CHUNK) {
                return found;
            }
            below = some.getLast().version();
        }
    }

    private static List<EntityEvent> read(Session session, NounTable table, String id, Sql versions, int limit)
            throws SQLException {
        return session.indexed(
                Sql.of(
                        new Sql(
                                "SELECT version, time, kind, change, cause, run, step, request, hash"
                                        + " FROM {schema}.event WHERE noun = ? AND id = ? AND version ",
                                List.of(table.number(), id)),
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
