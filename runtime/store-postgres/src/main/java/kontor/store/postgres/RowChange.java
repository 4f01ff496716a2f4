package kontor.store.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Translation;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/** The change of an entity's row by one or more events. An update writes only the fields of its events, whatever else a release has put. */
final class RowChange {
    private static final List<String> COMMON = List.of("_version", "_created", "_updated", "_deleted", "_hash");

    /** Every index of a noun holds the id, and looks as cheap as the primary key while the table is believed empty. Only that one has this order. */
    private static final String BY_ID = "t.id >= u.id AND t.id <= u.id ORDER BY t.id";

    private final String id;
    private final long before;
    private final Map<String, JsonNode> fields = new HashMap<>();
    private EntityState after = EntityState.NONE;

    /** Begins the change of a row that is at a version, or at 0 if it does not exist. */
    RowChange(String id, long before) {
        this.id = id;
        this.before = before;
    }

    boolean isNew() {
        return before == 0;
    }

    /** Sets all fields. */
    RowChange put(NounTable table, EntityState entity) {
        after = entity;
        table.columns().forEach(column -> take(column.field()));
        return this;
    }

    void apply(NounTable table, Stored stored) {
        var entity = stored.afterIn(table.noun());
        if (stored.event().kind() == EntityEvent.Kind.CREATED) {
            put(table, entity);
        } else {
            after = entity;
            Translation.members(table.noun().shape(), stored.event().change())
                    .fieldNames()
                    .forEachRemaining(this::take);
        }
    }

    private void take(String field) {
        var value = after.state() == null ? null : after.state().get(field);
        fields.put(field, value == null ? NullNode.getInstance() : value);
    }

    static Sql insert(NounTable table, Collection<RowChange> rows) {
        var names = new ArrayList<>(COMMON);
        table.columns().forEach(column -> names.addAll(column.types().keySet()));
        var list = "id, " + String.join(", ", names);
        return Sql.of(
                "INSERT INTO " + table.relation() + "(" + list + ") SELECT " + list + " FROM ",
                of(table, rows).sql());
    }

    /** Returns the statement that updates those of the rows that are still at their versions. It calls the table {@code t}. */
    static Sql update(NounTable table, Collection<RowChange> rows) {
        var set = new StringJoiner(", ");
        COMMON.forEach(name -> set.add(name + " = u." + name));
        int place = 0;
        for (var column : table.columns()) {
            place++;
            for (var name : column.types().keySet()) {
                set.add(name + " = CASE substr(u._changed, " + place + ", 1) WHEN '1' THEN u." + name + " ELSE t."
                        + name + " END");
            }
        }
        return new KeyedChange(table.relation(), of(table, rows), BY_ID)
                .update(set.toString(), "t._version = u._before");
    }

    /** Returns the statement that deletes those rows with an {@code id} that are still at their {@code version}. */
    static Sql delete(NounTable table, Unnest rows) {
        return Sql.of(new KeyedChange(table.relation(), rows, BY_ID).delete(), " AND t._version = u.version");
    }

    private static Unnest of(NounTable table, Collection<RowChange> rows) {
        var columns = new StringBuilder("id text, _before bigint, _version bigint, _created numeric, _updated numeric,"
                + " _deleted int, _hash text");
        table.columns()
                .forEach(column -> column.types().forEach((name, type) -> columns.append(", " + name + " " + type)));
        var unnest = new Unnest(columns + ", _changed text");
        rows.forEach(row -> unnest.add(row.values(table).toArray()));
        return unnest;
    }

    private List<@Nullable Object> values(NounTable table) {
        var values = new ArrayList<@Nullable Object>(Arrays.asList(
                id,
                before,
                after.version(),
                after.createdAt(),
                after.updatedAt(),
                after.deleted() ? 1 : 0,
                after.hash()));
        var changed = new StringBuilder();
        for (var column : table.columns()) {
            column.addTo(values, fields.get(column.field()));
            changed.append(fields.containsKey(column.field()) ? '1' : '0');
        }
        values.add(changed);
        return values;
    }
}
