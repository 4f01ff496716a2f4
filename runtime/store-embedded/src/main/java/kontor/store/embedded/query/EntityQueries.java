package kontor.store.embedded.query;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import kontor.kernel.backend.EntityRows;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.Json;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.PageItems;
import kontor.kernel.port.Store.EntityRow;
import kontor.kernel.where.Filter;
import kontor.store.embedded.schema.RowMappers;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.schema.SqliteSchema;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.EntityTable;
import kontor.store.embedded.table.EntityTable.Head;
import kontor.store.sql.Sql;
import kontor.store.sql.WhereSql;

/** Reads the current state of entities, their histories, and lists of their rows. */
public final class EntityQueries {
    private static final String EVENT = "SELECT " + RowMappers.EVENT + " FROM k_event WHERE event = ?";
    private static final String OF_STEP = "SELECT " + RowMappers.EVENT + " FROM k_event INDEXED BY k_event_step"
            + " WHERE run = ? AND step = ? AND noun = ? AND entity = ? AND version > " + SqliteSchema.MARK_INTERVAL;

    private EntityQueries() {}

    public static Optional<EntityState> entity(SqlConnection db, SqliteNounTable table, String id) throws SQLException {
        return db.first(table.select() + " WHERE id = ?", table::entity, id);
    }

    /** An event and the number of the previous one, which is 0 for the first event. */
    private record Link(EntityEvent event, long previous) {}

    private static Optional<Link> link(SqlConnection db, long event) throws SQLException {
        return event == 0
                ? Optional.empty()
                : db.first(EVENT, row -> new Link(RowMappers.event(row), row.getLong(10)), event);
    }

    static Optional<EntityEvent> event(SqlConnection db, long number) throws SQLException {
        return link(db, number).map(Link::event);
    }

    /** Follows the links back from an entity's last event, until one passes the test or is missing. */
    public static Optional<EntityEvent> lastEvent(
            SqlConnection db, SqliteNounTable table, String id, Predicate<EntityEvent> test) throws SQLException {
        return lastEvent(
                db, EntityTable.readHead(db, table, id).map(Head::event).orElse(0L), test);
    }

    private static Optional<EntityEvent> lastEvent(SqlConnection db, long from, Predicate<EntityEvent> test)
            throws SQLException {
        var link = link(db, from);
        while (link.isPresent() && !test.test(link.get().event())) {
            link = link(db, link.get().previous());
        }
        return link.map(Link::event);
    }

    /** Looks for a step in the index, and then among the first versions, which the index leaves out. */
    public static Optional<EntityEvent> eventOfStep(
            SqlConnection db, SqliteNounTable table, String id, StepKey key, Instant since) throws SQLException {
        var head = EntityTable.readHead(db, table, id).orElse(null);
        if (head == null) {
            return Optional.empty();
        }
        var test = EntityRows.endsSearch(key, since);
        if (head.version() <= SqliteSchema.MARK_INTERVAL) {
            return lastEvent(db, head.event(), test);
        }
        var indexed = db.first(OF_STEP, RowMappers::event, key.run(), key.step(), table.number(), head.row());
        return indexed.isPresent() ? indexed : lastEvent(db, start(db, table, head, SqliteSchema.MARK_INTERVAL), test);
    }

    public static List<EntityEvent> history(SqlConnection db, SqliteNounTable table, String id, long after, int limit)
            throws SQLException {
        var head = EntityTable.readHead(db, table, id);
        var page = new PageItems<EntityEvent>(limit, event -> Sizes.of(event.change()));
        if (head.isEmpty()) {
            return page.items();
        }
        long last = Math.min(head.get().version(), after + limit);
        // From one row of k_mark to the next: walking back to the first event would hold all events in memory.
        for (long from = after; from < last && !page.isFull(); ) {
            long until = Math.min(last, (from / SqliteSchema.MARK_INTERVAL + 1) * SqliteSchema.MARK_INTERVAL);
            var events = walk(db, start(db, table, head.get(), until), from, until);
            for (int i = 0; i < events.size() && page.add(events.get(i)); i++) {
                // The condition adds.
            }
            from = until;
        }
        if (page.items().isEmpty() && after < last) {
            // A purge has a mark, and nothing precedes it.
            var first = event(db, start(db, table, head.get(), 0))
                    .filter(one -> Tombstone.of(one) != null && one.version() > last);
            return first.isEmpty()
                    ? List.of()
                    : history(db, table, id, first.get().version() - 1, limit);
        }
        return page.items();
    }

    // The nearest event in k_mark at or after a version, or else the last event.
    private static long start(SqlConnection db, SqliteNounTable table, Head head, long version) throws SQLException {
        return db.first(
                        "SELECT event FROM k_mark WHERE noun = ? AND entity = ? AND version >= ? ORDER BY version LIMIT 1",
                        row -> row.getLong(1),
                        table.number(),
                        head.row(),
                        version)
                .orElse(head.event());
    }

    private static List<EntityEvent> walk(SqlConnection db, long from, long after, long until) throws SQLException {
        var events = new ArrayList<EntityEvent>();
        long next = from;
        while (next != 0) {
            var link = link(db, next).orElseThrow();
            if (link.event().version() <= after) {
                break;
            }
            if (link.event().version() <= until) {
                events.add(link.event());
            }
            next = link.previous();
        }
        Collections.reverse(events);
        return events;
    }

    /** Returns rows by their numbers. Missing and deleted rows are omitted. */
    public static Map<Long, EntityRow> rows(SqlConnection db, SqliteNounTable table, List<Long> numbers)
            throws SQLException {
        var rows = new HashMap<Long, EntityRow>();
        db.list(
                table.select() + " WHERE _deleted = 0 AND _row IN (SELECT value FROM json_each(?))",
                row -> rows.put(row.getLong(1), table.row(row)),
                Json.text(Json.of(numbers)));
        return rows;
    }

    public static long count(SqlConnection db, SqliteNounTable table, Filter where) throws SQLException {
        var sql = Sql.of("SELECT count(*)", WhereSql.from(SqliteIndexedTable.narrowed(db, table, where), where));
        return db.listDynamic(sql.text(), row -> row.getLong(1), sql.values()).getFirst();
    }
}
