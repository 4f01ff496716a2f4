package kontor.store.postgres;

import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.Json;

/** The {@link Changes} of entities: their events, their rows, and the vectors of those that are deleted. */
final class EntityChanges {
    private final Unnest events = new Unnest("version bigint, noun int, step int, time numeric, id text, kind text,"
            + " change text, cause text, run text, request text, hash text");
    private final Unnest deleted = new Unnest("noun int, id text");
    private final Unnest purged = new Unnest("noun int, id text");
    private final Unnest formats = new Unnest("format int");
    private final Map<Integer, OfTable> tables = new TreeMap<>();

    private record OfTable(NounTable table, Map<String, RowChange> rows, Unnest purged) {}

    void add(NounTable table, Stored stored) {
        var event = stored.event();
        var own = tables.computeIfAbsent(
                table.number(), _ -> new OfTable(table, new TreeMap<>(), new Unnest("id text, version bigint")));
        if (Tombstone.of(event) instanceof Tombstone left) {
            formats.add(Tables.FORMAT_WITH_PURGES);
            // An update would leave the values in the columns of earlier releases.
            if (stored.before().version() > 0) {
                own.purged().add(stored.id(), stored.before().version());
                purged.add(table.number(), stored.id());
            }
            if (left == Tombstone.NONE) {
                deleted.add(table.number(), stored.id());
                return;
            }
            own.rows().put(stored.id(), new RowChange(stored.id(), 0).put(table, stored.afterIn(table.noun())));
        }
        events.add(
                event.version(),
                table.number(),
                event.key().step(),
                event.time(),
                stored.id(),
                event.kind().word(),
                Json.text(event.change()),
                event.cause() == null ? null : Bodies.of(event.cause()),
                event.key().run(),
                event.key().hash(),
                event.hash());
        own.rows()
                .computeIfAbsent(
                        stored.id(), id -> new RowChange(id, stored.before().version()))
                .apply(table, stored);
        if (event.kind() == EntityEvent.Kind.DELETED) {
            deleted.add(table.number(), stored.id());
        }
    }

    void addTo(Changes changes) {
        changes.delete("{schema}.event", purged, "t.noun = u.noun AND t.id = u.id");
        for (var one : tables.values()) {
            int purges = one.purged().size();
            if (purges > 0) {
                changes.add(purges, Changes.exactly(purges, RowChange.delete(one.table(), one.purged())));
            }
            var added = one.rows().values().stream().filter(RowChange::isNew).toList();
            var updated =
                    one.rows().values().stream().filter(row -> !row.isNew()).toList();
            if (!added.isEmpty()) {
                changes.add(added.size(), RowChange.insert(one.table(), added));
            }
            if (!updated.isEmpty()) {
                changes.add(updated.size(), Changes.exactly(updated.size(), RowChange.update(one.table(), updated)));
            }
        }
        changes.add("INSERT INTO {schema}.event SELECT * FROM ", events, "");
        changes.delete("{schema}.vector", deleted, "t.noun = u.noun AND t.id = u.id");
        changes.add("UPDATE {schema}.store s SET format = u.format FROM ", formats, " WHERE s.format < u.format");
    }
}
