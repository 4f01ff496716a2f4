package kontor.testkit.memory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder;
import org.jspecify.annotations.Nullable;

/** Entities: their rows and histories, by noun and id. */
final class StoredEntities {
    private final Map<String, TreeMap<String, Row>> nouns = new HashMap<>();

    /** The rows that have a history. */
    private final List<Row> written = new ArrayList<>();

    Origin origin = Origin.NONE;

    /** An entity's current state, its history and its vector. */
    static final class Row {
        EntityState state = EntityState.NONE;
        final List<EntityEvent> history = new ArrayList<>();
        float @Nullable [] vector;
        /** The version that the vector belongs to. */
        long embedded;
    }

    @Nullable
    Row get(String noun, String id) {
        var row = of(noun).get(id);
        return row == null ? adopt(noun, id, origin.entity(noun, id)) : row;
    }

    /** Adds the origin's rows that match. */
    void load(String noun, Filter where) {
        origin.rows(noun, where, row -> adopt(noun, row.id(), row.entity()));
    }

    private @Nullable Row adopt(String noun, String id, EntityState state) {
        return state.version() == 0
                ? null
                : of(noun).computeIfAbsent(id, _ -> {
                    var row = new Row();
                    row.state = state;
                    return row;
                });
    }

    void dropHistories() {
        written.forEach(row -> row.history.clear());
        written.clear();
    }

    /** A noun's rows in the order of their ids. */
    TreeMap<String, Row> of(String noun) {
        return nouns.computeIfAbsent(noun, _ -> new TreeMap<>(RowOrder::compareIds));
    }

    void apply(Stored stored) {
        if (Tombstone.of(stored.event()) instanceof Tombstone left) {
            if (of(stored.noun()).remove(stored.id()) instanceof Row purged) {
                purged.history.clear();
            }
            if (left == Tombstone.NONE) {
                return;
            }
        }
        var row = of(stored.noun()).computeIfAbsent(stored.id(), _ -> new Row());
        row.state = stored.after();
        if (row.history.isEmpty()) {
            written.add(row);
        }
        row.history.add(stored.event());
        if (row.state.deleted()) {
            row.vector = null;
        }
    }

    void rename(String from, String to) {
        var rows = nouns.remove(from);
        if (rows != null) {
            of(to).putAll(rows);
        }
    }
}
