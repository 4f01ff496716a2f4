package kontor.store.cassandra.entity;

import com.datastax.oss.driver.api.core.cql.Row;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Store.EntityRow;
import kontor.store.cassandra.cql.Cql;
import kontor.store.cassandra.log.CqlChange;
import kontor.store.cassandra.log.CqlChange.Cell;
import org.jspecify.annotations.Nullable;

/**
 * A noun's table: the columns that every entity has, and one or two for each field. The rows are spread over
 * {@link #SLOTS} partitions, and ordered by id within each. The row of a deleted entity holds its last state in one
 * column and has no fields, so no index finds it.
 */
public final class NounTable {
    /** The number of partitions of a noun. */
    public static final int SLOTS = 16;

    public static final String SLOT = "_slot";
    public static final String ID = "id";
    public static final String VERSION = "_version";
    public static final String BORN = "_born";
    static final String CREATED = "_created";
    public static final String CREATED_KEY = "_k_created";
    static final String UPDATED = "_updated";
    static final String HASH = "_hash";
    static final String GONE = "_gone";
    /** The entity version that the embedding is of; {@link #LENGTH} holds the length of its vector. */
    public static final String EMBEDDED_VERSION = "_meant";

    public static final String LENGTH = "_length";

    // Every selection begins with these columns, in this order.
    private static final List<String> COMMON_COLUMNS = List.of(ID, VERSION, CREATED, UPDATED, HASH, GONE, BORN);
    private static final int FIRST_FIELD = COMMON_COLUMNS.size();

    private final NounModel noun;
    private final String storedName;
    private final String relation;
    private final Map<String, FieldColumn> byName = new HashMap<>();
    private volatile List<FieldColumn> fields;

    public NounTable(NounModel noun, String storedName, List<FieldColumn> fields) {
        this.noun = noun;
        this.storedName = storedName;
        this.relation = NounTables.relation(storedName);
        this.fields = List.copyOf(fields);
        fields.forEach(field -> byName.put(field.name(), field));
    }

    public NounModel noun() {
        return noun;
    }

    /** Returns the noun's name in events, counts and claims, which a rename does not change. */
    public String storedName() {
        return storedName;
    }

    /** Returns a field's stored name, which a rename does not change. */
    public String storedName(String field) {
        var known = field(Translation.path(noun.shape(), field));
        return known == null ? field : known.storedName();
    }

    /** Returns a claim with the stored names of its noun and field. */
    public Claim stored(Claim claim) {
        return new Claim(storedName, storedName(claim.field()), claim.value(), claim.id(), claim.version());
    }

    /** Returns the table's name. */
    public String relation() {
        return relation;
    }

    public List<FieldColumn> fields() {
        return fields;
    }

    /** Returns the field with this name, or null if the record has none. */
    public synchronized @Nullable FieldColumn field(String name) {
        return byName.get(name);
    }

    /** Notes that all rows now have their keys. */
    public synchronized void markReady() {
        fields = fields.stream()
                .map(field -> new FieldColumn(
                        field.name(),
                        field.shape(),
                        field.kind(),
                        field.column(),
                        field.key(),
                        true,
                        field.storedName(),
                        field.suffix()))
                .toList();
        fields.forEach(field -> byName.put(field.name(), field));
    }

    // --- keys

    /** Returns the partition of an entity. */
    public static int slot(String id) {
        return Ids.shard(id, SLOTS);
    }

    /** Returns the full key of an entity's row. */
    public static List<Cell> key(String id) {
        return List.of(CqlChange.cell(SLOT, slot(id)), CqlChange.cell(ID, id));
    }

    // --- selecting

    /** The fields to read, and a SELECT for them to which a WHERE can be appended. */
    public record Selection(List<FieldColumn> fields, String cql) {}

    /** Selects whole rows. */
    public Selection all() {
        return select(fields);
    }

    /** Selects the common columns, and only the fields that these paths begin with. */
    public Selection some(Collection<String> paths) {
        var names = paths.stream().map(path -> path.split("\\.", 2)[0]).collect(Collectors.toSet());
        return select(
                fields.stream().filter(field -> names.contains(field.name())).toList());
    }

    /** Appends columns to a selection; {@link #extra} returns their indexes. */
    public Selection with(Selection selection, String... columns) {
        return select(selection.fields(), List.of(columns));
    }

    /** Returns the index of a column that was appended to a selection. */
    public static int extra(Selection selection, int number) {
        return FIRST_FIELD + selection.fields().size() + number;
    }

    private Selection select(List<FieldColumn> selected) {
        return select(selected, List.of());
    }

    private Selection select(List<FieldColumn> selected, List<String> more) {
        var columns = new ArrayList<>(COMMON_COLUMNS);
        selected.forEach(field -> columns.add(field.column()));
        columns.addAll(more);
        return new Selection(
                selected,
                "SELECT " + columns.stream().map(Cql::quoted).collect(Collectors.joining(", ")) + " FROM "
                        + Cql.quoted(relation));
    }

    /** Returns the id of a selected row. */
    public static String id(Row row) {
        return row.getString(0);
    }

    /** Returns whether a selected row holds an entity, deleted or not. */
    public static boolean isEntity(Row row) {
        return !row.isNull(1);
    }

    /** Returns whether a selected row holds an entity that is not deleted. */
    public static boolean exists(Row row) {
        return isEntity(row) && row.isNull(FIRST_FIELD - 2);
    }

    /** Returns the version at which a selected row's entity was last created. */
    public static long born(Row row) {
        return row.getLong(FIRST_FIELD - 1);
    }

    /** Returns the entity of a selected row, with the selected fields. */
    public EntityState entity(Selection selection, Row row) {
        var gone = row.getString(FIRST_FIELD - 2);
        var state = gone == null ? Json.object() : (ObjectNode) Json.parseOwn(gone);
        state.put(ID, id(row));
        if (gone == null) {
            for (int i = 0; i < selection.fields().size(); i++) {
                var field = selection.fields().get(i);
                state.set(field.name(), field.json(row, FIRST_FIELD + i));
            }
        }
        return new EntityState(
                row.getLong(1),
                time(row.getString(2)),
                time(row.getString(3)),
                gone != null,
                gone == null ? state : Entities.normal(noun, state),
                row.getString(4));
    }

    private static @Nullable Instant time(@Nullable String text) {
        return text == null ? null : Instant.parse(text);
    }

    /** Returns the entity of a selected row, with its id. */
    public EntityRow row(Selection selection, Row row) {
        return new EntityRow(id(row), entity(selection, row));
    }

    // --- writing

    /** Returns the cells of these fields for a state. A null state clears all of them. */
    public static List<Cell> cells(Collection<FieldColumn> fields, @Nullable ObjectNode state) {
        var cells = new ArrayList<Cell>();
        for (var field : fields) {
            var node = state == null ? null : state.get(field.name());
            cells.add(CqlChange.cell(field.column(), field.value(node)));
            var key = field.key();
            if (key != null && !key.usesFieldColumn()) {
                cells.add(CqlChange.cell(field.keyColumn(), key.key(field.shape(), node)));
            }
        }
        return cells;
    }
}
