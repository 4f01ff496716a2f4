package kontor.store.postgres;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Translation;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * A noun's table: the columns that every entity has, and those of its fields.
 *
 * @param storedName the noun's name in the table {@code noun}, which a rename does not change
 * @param name the table's name
 */
record NounTable(int number, NounModel noun, String storedName, String name, List<FieldColumn> columns) {
    private static final Shape INSTANT = new Shape.Time(Instant.class);
    private static final List<FieldColumn> COMMON = List.of(
            new FieldColumn("id", "id", new Shape.Text(), FieldColumn.Kind.TEXT, "id"),
            new FieldColumn("version", "", new Shape.Whole(64), FieldColumn.Kind.WHOLE, "_version"),
            new FieldColumn("createdAt", "", INSTANT, FieldColumn.Kind.INSTANT, "_created"),
            new FieldColumn("updatedAt", "", INSTANT, FieldColumn.Kind.INSTANT, "_updated"));
    private static final int FIRST_FIELD = 7;

    /** Returns the table's name with its schema. */
    String relation() {
        return "{schema}." + name;
    }

    /** Returns the column of a field or, for a field inside a record, that of the record. Refused with KON-3430 if there is none. */
    FieldColumn holding(String path) {
        var field = path.split("\\.", 2)[0];
        return all().filter(column -> column.field().equals(field)).findFirst().orElseThrow(() -> unknown(path));
    }

    KontorException unknown(String path) {
        return new KontorException(Code.UNKNOWN_FIELD, noun.name() + " has no field '" + path + "'");
    }

    private Stream<FieldColumn> all() {
        return Stream.concat(COMMON.stream(), columns.stream());
    }

    String comparableType(String comparable) {
        return all().filter(column -> column.comparable().equals(comparable))
                .findFirst()
                .orElseThrow()
                .comparableType();
    }

    /** Returns the columns of the fields that have an index. */
    List<FieldColumn> indexed() {
        return IntStream.range(0, columns.size())
                .filter(i -> noun.fields().get(i).indexed())
                .mapToObj(columns::get)
                .filter(column -> column.kind() != FieldColumn.Kind.JSON)
                .toList();
    }

    /** Returns the name under which a field's values are claimed. */
    String storedField(String field) {
        var current = Translation.path(noun.shape(), field);
        return columns.stream()
                .filter(column -> column.field().equals(current))
                .map(FieldColumn::storedField)
                .findFirst()
                .orElse(field);
    }

    /** Reads the entities that have these ids, deleted ones included. */
    Map<String, EntityState> entities(Session session, Collection<String> ids) throws SQLException {
        return session.byId(
                "SELECT id, _version, _created, _updated, _deleted, _hash"
                        + columns.stream().map(column -> ", " + column.quoted()).collect(Collectors.joining())
                        + " FROM " + relation(),
                ids,
                row -> Map.entry(Session.text(row, 1), entity(row)));
    }

    private EntityState entity(ResultSet row) throws SQLException {
        var created = row.getBigDecimal(3);
        return new EntityState(
                row.getLong(2),
                created == null ? null : Times.instant(created),
                Times.instant(row.getBigDecimal(4)),
                row.getInt(5) != 0,
                state(row, FIRST_FIELD),
                Session.text(row, 6));
    }

    /** Reads the fields of a row that begins with its id. */
    ObjectNode state(ResultSet row, int firstField) throws SQLException {
        var state = Json.object().put("id", Session.text(row, 1));
        for (int i = 0; i < columns.size(); i++) {
            state.set(columns.get(i).field(), columns.get(i).json(row.getObject(firstField + i)));
        }
        return state;
    }
}
