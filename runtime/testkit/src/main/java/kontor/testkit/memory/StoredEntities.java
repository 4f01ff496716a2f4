package kontor.testkit.memory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.where.RowOrder;
import org.jspecify.annotations.Nullable;

/** Entities: their rows and histories, by noun and id. */
final class StoredEntities {
    private final Map<String, TreeMap<String, Row>> nouns = new HashMap<>();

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
        return of(noun).get(id);
    }

    /** A noun's rows in the order of their ids. */
    TreeMap<String, Row> of(String noun) {
        return nouns.computeIfAbsent(noun, _ -> new TreeMap<>(RowOrder::compareIds));
    }

    void apply(Stored stored) {
        var row = of(stored.noun()).computeIfAbsent(stored.id(), _ -> new Row());
        row.state = stored.after();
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
