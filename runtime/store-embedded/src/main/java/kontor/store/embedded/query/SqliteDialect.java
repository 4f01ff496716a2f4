package kontor.store.embedded.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.store.embedded.schema.NounColumn;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.CallbackFunction;
import kontor.store.embedded.sqlite.SqlConnection;
import kontor.store.sql.Days;
import kontor.store.sql.DecimalKey;
import kontor.store.sql.Dialect;
import kontor.store.sql.Dialect.Selected;
import kontor.store.sql.Sql;
import org.jspecify.annotations.Nullable;

/**
 * A noun's table in SQLite. For values that SQL cannot compare as the kernel does (fields of any JSON, lists, and fields inside records),
 * SQLite calls the kernel for each row, through the connection's {@link CallbackFunction}.
 */
public final class SqliteDialect implements Dialect {
    private static final int MAX_BOUND_VALUES = 100;

    private final SqliteNounTable table;
    private final CallbackFunction callbacks;
    private final Sql source;

    /** Begins a query on this connection, and drops the callbacks of the previous one. */
    public SqliteDialect(SqlConnection db, SqliteNounTable table) throws SQLException {
        this.table = table;
        this.callbacks = db.resetCallbacks();
        this.source = Sql.of(table.relation());
    }

    /** Continues a query with another source. */
    SqliteDialect(SqliteDialect query, Sql source) {
        this.table = query.table;
        this.callbacks = query.callbacks;
        this.source = source;
    }

    @Override
    public Sql source() {
        return source;
    }

    @Override
    public String table() {
        return table.relation();
    }

    @Override
    public String rowNumber() {
        return "_row";
    }

    @Override
    public @Nullable Column column(String path) {
        var column = holding(path);
        return column.field().equals(path) && column.kind() != NounColumn.Kind.JSON ? column : null;
    }

    private NounColumn holding(String path) {
        return table.holding(path);
    }

    @Override
    public Sql test(Filter.Compare compare) {
        var column = holding(compare.field());
        var test = Matching.prepare(compare, table.noun());
        return call(
                column,
                field -> test.test(column.field().equals("id") ? field.asText() : "", with(column, field)) ? 1L : 0L);
    }

    private static EntityState with(NounColumn column, JsonNode field) {
        return new EntityState(1, null, null, false, Json.object().set(column.field(), field), "");
    }

    @Override
    public Sql sortKey(String path) {
        var shape = Filters.shape(table.noun(), path);
        var column = holding(path);
        var values = Matching.compared(table.noun(), path);
        Function<JsonNode, @Nullable Object> key = shape != null && NounColumn.kind(shape) != NounColumn.Kind.JSON
                ? new NounColumn(path, shape, NounColumn.kind(shape), path, false)::key
                : SqliteDialect::keyOfAny;
        return call(column, field -> key.apply(values.apply("", with(column, field))));
    }

    // Numbers sort before text, and other values have no order.
    private static @Nullable Object keyOfAny(JsonNode value) {
        return value.isNumber()
                ? "n" + DecimalKey.of(value.decimalValue())
                : value.isTextual() ? "t" + value.textValue() : null;
    }

    @Override
    public Selected selected(String path) {
        var column = holding(path);
        return column.field().equals(path)
                ? new Selected(Sql.of(column.quoted()), column::json)
                : new Selected(
                        call(path, value -> value.isNull() ? null : Json.text(value)),
                        text -> text == null ? NullNode.getInstance() : Json.parseOwn(text.toString()));
    }

    @Override
    public String day(Column column, ZoneId zone) {
        var time = column.comparable();
        return column.shape().equals(new Shape.Time(LocalDateTime.class))
                ? "substr(%1$s, 1, instr(%1$s, 'T'))".formatted(time)
                : "CASE WHEN typeof(%1$s) = 'integer' AND %1$s >= 0 THEN %2$s ELSE %1$s END"
                        .formatted(time, Days.piece(time + " / 1000000000", zone));
    }

    // Applies a callback to the value at a path.
    private Sql call(String path, Function<JsonNode, @Nullable Object> callback) {
        var parts = path.split("\\.", 2);
        return call(holding(path), field -> callback.apply(parts.length == 1 ? field : Matching.at(field, parts[1])));
    }

    private Sql call(NounColumn column, Function<JsonNode, @Nullable Object> callback) {
        int number = callbacks.add(value -> callback.apply(column.json(value)));
        return Sql.of(CallbackFunction.NAME, "(", Sql.value(number), ", ", column.quoted(), ")");
    }

    @Override
    public String constant(boolean holds) {
        return holds ? "1" : "0";
    }

    @Override
    public Sql is(Sql expression, @Nullable Object key, boolean same) {
        return Sql.of(expression, same ? " IS " : " IS NOT ", Sql.value(key));
    }

    @Override
    public Sql contains(String column, Object key) {
        return Sql.of("instr(", column, ", ", Sql.value(key), ") > 0");
    }

    @Override
    public Sql in(String column, List<Object> keys) {
        var list = keys.size() > MAX_BOUND_VALUES
                ? Sql.of("(SELECT value FROM json_each(", Sql.value(Json.text(Json.of(keys))), "))")
                : Sql.list(keys);
        return Sql.of(column, " IN ", list);
    }

    @Override
    public Sql order(Sql expression, boolean descending) {
        return Sql.of(expression, descending ? " DESC" : "");
    }
}
