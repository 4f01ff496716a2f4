package kontor.store.embedded.schema;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.port.Store.EntityRow;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** A noun's table: the columns that every entity has, and one (or two) for each field. */
public final class SqliteNounTable {
    /** The columns that every table has. */
    static final String SYSTEM_COLUMNS = "_row, id, _version, _head, _created, _updated, _deleted, _hash";
    /** The index of the first field's column in {@link #select()}. */
    private static final int FIRST_FIELD = 9;

    private final int number;
    private final NounModel noun;
    private final String storedName;
    private final String name;
    private final String relation;
    private final List<NounColumn> columns;
    private final String select;
    private final String insert;
    private @Nullable Update lastUpdate;

    private record Update(List<NounColumn> columns, String sql) {}

    SqliteNounTable(int number, NounModel noun, String storedName, String relation, List<NounColumn> columns) {
        this.number = number;
        this.noun = noun;
        this.storedName = storedName;
        this.name = relation;
        this.relation = NounColumn.quoted(relation);
        this.columns = List.copyOf(columns);
        this.select = "SELECT " + SYSTEM_COLUMNS
                + columns.stream().map(column -> ", " + column.quoted()).collect(Collectors.joining())
                + " FROM " + this.relation;
        var names = names(columns);
        this.insert = "INSERT INTO " + this.relation + "(" + SYSTEM_COLUMNS
                + names.stream().map(name -> ", " + name).collect(Collectors.joining())
                + ") VALUES(?, ?, ?, ?, ?, ?, ?, ?" + ", ?".repeat(names.size()) + ")";
    }

    private static List<String> names(List<NounColumn> columns) {
        var names = new ArrayList<String>();
        for (var column : columns) {
            names.add(column.quoted());
            if (column.kind() == NounColumn.Kind.KEYED) {
                names.add(column.comparable());
            }
        }
        return names;
    }

    public int number() {
        return number;
    }

    public NounModel noun() {
        return noun;
    }

    /** Returns the noun's name in {@code k_noun}, which a rename does not change. */
    public String storedName() {
        return storedName;
    }

    String name() {
        return name;
    }

    /** Returns the table's name, quoted. */
    public String relation() {
        return relation;
    }

    public List<NounColumn> columns() {
        return columns;
    }

    @Nullable
    public NounColumn column(String field) {
        for (var column : columns) {
            if (column.field().equals(field)) {
                return column;
            }
        }
        return null;
    }

    /** Returns the column of a field or, for a field inside a record, the column of that record. */
    public NounColumn holding(String path) {
        var column = switch (path) {
            case "id" -> new NounColumn(path, new Shape.Text(), NounColumn.Kind.TEXT, "id", true);
            case "version" -> new NounColumn(path, new Shape.Whole(64), NounColumn.Kind.WHOLE, "_version", false);
            case "createdAt" -> time(path, "_created");
            case "updatedAt" -> time(path, "_updated");
            default -> column(path.split("\\.", 2)[0]);
        };
        if (column == null) {
            throw new KontorException(Code.UNKNOWN_FIELD, noun.name() + " has no field '" + path + "'");
        }
        return column;
    }

    private static NounColumn time(String field, String name) {
        return new NounColumn(field, new Shape.Time(Instant.class), NounColumn.Kind.INSTANT, name, false);
    }

    /** Returns the SQL that selects whole rows, without a WHERE clause. */
    public String select() {
        return select;
    }

    /** Returns the SQL that inserts a row: the system columns, then the {@link #values} of all columns. */
    public String insert() {
        return insert;
    }

    /** Returns the SQL that updates these columns of a row, and its version, head, time, deleted flag and hash. */
    public String update(List<NounColumn> changed) {
        return updateOf(changed, " _deleted = ?,");
    }

    /** Like {@link #update}, without the deleted flag. SQLite rewrites the entries of all partial indexes whose condition names a column that is set. */
    public String updateLive(List<NounColumn> changed) {
        // Consecutive updates mostly change the same columns.
        var last = lastUpdate;
        if (last == null || !isSame(last.columns(), changed)) {
            last = new Update(changed, updateOf(changed, ""));
            lastUpdate = last;
        }
        return last.sql();
    }

    @SuppressWarnings("ReferenceEquality") // A table has one object for each column.
    private static boolean isSame(List<NounColumn> some, List<NounColumn> others) {
        var same = some.size() == others.size();
        for (int i = 0; same && i < some.size(); i++) {
            same = some.get(i) == others.get(i);
        }
        return same;
    }

    private String updateOf(List<NounColumn> changed, String flag) {
        var sql = new StringBuilder("UPDATE ")
                .append(relation)
                .append(" SET _version = ?, _head = ?, _updated = ?,")
                .append(flag)
                .append(" _hash = ?");
        names(changed).forEach(name -> sql.append(", ").append(name).append(" = ?"));
        return sql.append(" WHERE _row = ?").toString();
    }

    /** Returns the SQL that sets everything but a row's key: the time of creation, then an {@link #update} of all columns. */
    public String replace() {
        return "UPDATE " + relation
                + " SET _created = ?, _version = ?, _head = ?, _updated = ?, _deleted = ?, _hash = ?"
                + names(columns).stream().map(name -> ", " + name + " = ?").collect(Collectors.joining())
                + " WHERE _row = ?";
    }

    /** Returns the SQL that sets all fields of a row, if the row is at a given version. */
    public String refill() {
        return "UPDATE " + relation + " SET "
                + names(columns).stream().map(name -> name + " = ?").collect(Collectors.joining(", "))
                + " WHERE _row = ? AND _version = ?";
    }

    /** Returns the columns of the fields that a change names. */
    public List<NounColumn> changed(ObjectNode change) {
        var changed = new ArrayList<>(columns);
        changed.removeIf(column -> !change.has(column.field()));
        return changed;
    }

    /** Adds the values of these columns, with their sort keys, to a list of parameters. */
    public static void values(List<NounColumn> columns, @Nullable ObjectNode state, List<@Nullable Object> into) {
        for (var column : columns) {
            var node = state == null ? null : state.get(column.field());
            into.add(column.value(node));
            if (column.kind() == NounColumn.Kind.KEYED) {
                into.add(column.key(node));
            }
        }
    }

    /** Reads an entity from a row of {@link #select()}. */
    public EntityState entity(ResultSet row) throws SQLException {
        var state = Json.object();
        state.put("id", row.getString(2));
        for (int i = 0; i < columns.size(); i++) {
            var column = columns.get(i);
            state.set(column.field(), column.json(row.getObject(FIRST_FIELD + i)));
        }
        return new EntityState(
                row.getLong(3),
                TimeColumns.read(row, 5),
                TimeColumns.read(row, 6),
                row.getInt(7) != 0,
                state,
                row.getString(8));
    }

    public EntityRow row(ResultSet row) throws SQLException {
        return new EntityRow(row.getString(2), entity(row));
    }
}
