package kontor.store.embedded.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.sql.SQLException;
import java.util.function.Function;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.Matching;
import kontor.store.embedded.schema.DecimalKey;
import kontor.store.embedded.schema.NounColumn;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.CallbackFunction;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/**
 * The callbacks of one query, for values that SQL cannot compare as the kernel does: fields of any JSON, lists, and decimals inside
 * records. SQLite calls them for each row, through the connection's {@link CallbackFunction}.
 */
public final class KernelCallbacks {

    private final CallbackFunction function;

    /** Begins a query on this connection, and drops the callbacks of the previous one. */
    public KernelCallbacks(SqlConnection db) throws SQLException {
        this.function = db.resetCallbacks();
    }

    /** Returns the SQL that applies a callback to a column. The callback's number is its one parameter. */
    static String call(NounColumn column) {
        return CallbackFunction.NAME + "(?, " + column.quoted() + ")";
    }

    /** Adds a callback that evaluates a comparison, and returns its number. */
    int test(SqliteNounTable table, NounColumn column, Filter.Compare compare) {
        return add(column, field -> {
            var state = Json.object();
            state.set(column.field(), field);
            var entity = new EntityState(1, null, null, false, state, "");
            return Matching.test(compare, table.noun(), "", entity) ? 1L : 0L;
        });
    }

    /** Adds a callback that computes a sort key, and returns its number. */
    int key(SqliteNounTable table, NounColumn column, String path) {
        var shape = Filters.shape(table.noun(), path);
        var rest =
                path.equals(column.field()) ? "" : path.substring(column.field().length() + 1);
        return add(column, field -> {
            var value = rest.isEmpty() ? field : Matching.at(field, rest);
            if (shape != null && NounColumn.kind(shape) != NounColumn.Kind.JSON) {
                return new NounColumn(path, shape, NounColumn.kind(shape), path, false).key(value);
            }
            // Any JSON: numbers sort before text, and other values have no order.
            return value.isNumber()
                    ? "n" + DecimalKey.of(value.decimalValue())
                    : value.isTextual() ? "t" + value.textValue() : null;
        });
    }

    /** Adds a callback that extracts a nested field from a column as JSON, and returns its number. */
    int inside(NounColumn column, String path) {
        var rest = path.substring(column.field().length() + 1);
        return add(column, field -> {
            var value = Matching.at(field, rest);
            return value.isNull() ? null : Json.text(value);
        });
    }

    private int add(NounColumn column, Function<JsonNode, @Nullable Object> callback) {
        return function.add(value -> callback.apply(column.json(value)));
    }
}
