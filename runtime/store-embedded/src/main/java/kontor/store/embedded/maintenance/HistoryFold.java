package kontor.store.embedded.maintenance;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.store.embedded.query.EntityQueries;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.embedded.table.ClaimTable;
import org.jspecify.annotations.Nullable;

/** Folds entities from their events, to rebuild their rows and to verify them. */
final class HistoryFold {
    private HistoryFold() {}

    /** An entity folded from its events. */
    record FoldedEntity(long row, EntityState state) {}

    /** The row number of a checked entity, and its problem if it has one. */
    record CheckResult(long row, @Nullable String problem) {}

    private record Root(long row, String id, long version, long head) {}

    private static List<Root> roots(SqlConnection db, SqliteNounTable table, long after, int limit)
            throws SQLException {
        return db.list(
                "SELECT _row, id, _version, _head FROM " + table.relation() + " WHERE _row > ? ORDER BY _row LIMIT ?",
                row -> new Root(row.getLong(1), row.getString(2), row.getLong(3), row.getLong(4)),
                after,
                limit);
    }

    private static List<EntityEvent> events(SqlConnection db, long head) throws SQLException {
        var events = new ArrayList<EntityEvent>();
        long next = head;
        while (next != 0) {
            var link = EntityQueries.link(db, next);
            if (link.isEmpty()) {
                break;
            }
            events.add(link.get().event());
            next = link.get().previous();
        }
        Collections.reverse(events);
        return events;
    }

    static List<FoldedEntity> fold(SqlConnection db, SqliteNounTable table, long after, int limit) throws SQLException {
        var result = new ArrayList<FoldedEntity>();
        for (var root : roots(db, table, after, limit)) {
            result.add(new FoldedEntity(
                    root.row(), Entities.fold(table.noun(), EntityState.NONE, events(db, root.head()))));
        }
        return result;
    }

    /** Writes the fields of a folded entity. If it has changed in the meantime, it is folded again on the writer's thread. */
    static void store(SqlConnection db, SqliteNounTable table, FoldedEntity folded) throws SQLException {
        if (table.columns().isEmpty() || refill(db, table, folded)) {
            return;
        }
        refill(db, table, fold(db, table, folded.row() - 1, 1).getFirst());
    }

    private static boolean refill(SqlConnection db, SqliteNounTable table, FoldedEntity folded) throws SQLException {
        var values = new ArrayList<@Nullable Object>();
        SqliteNounTable.values(table.columns(), folded.state().state(), values);
        values.add(folded.row());
        values.add(folded.state().version());
        return db.update(table.refill(), values.toArray()) > 0;
    }

    static List<CheckResult> check(SqlConnection db, SqliteNounTable table, long after, int limit) throws SQLException {
        var result = new ArrayList<CheckResult>();
        for (var root : roots(db, table, after, limit)) {
            result.add(new CheckResult(root.row(), problem(db, table, root)));
        }
        return result;
    }

    private static @Nullable String problem(SqlConnection db, SqliteNounTable table, Root root) throws SQLException {
        var name = table.noun().name() + " '" + root.id() + "'";
        var before = "";
        long version = 0;
        var events = events(db, root.head());
        for (var event : events) {
            version++;
            if (event.version() != version) {
                return name + ": version " + version + " is missing from its history (found " + event.version() + ")";
            }
            if (!Entities.chained(before, event)) {
                return name + ": the hash of version " + version + " does not follow from what is recorded";
            }
            before = event.hash();
        }
        if (version != root.version()) {
            return name + ": its row is at version " + root.version() + ", its history at " + version;
        }
        var row = EntityQueries.entity(db, table, root.id());
        var folded = Entities.fold(table.noun(), EntityState.NONE, events);
        if (row.isPresent() && !row.get().equals(folded)) {
            return name + ": its row differs from its history; `kontor rebuild "
                    + table.noun().name() + "` rebuilds it";
        }
        return ClaimTable.check(db, table, root.id(), folded);
    }
}
