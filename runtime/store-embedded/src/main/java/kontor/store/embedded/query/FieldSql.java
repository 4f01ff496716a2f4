package kontor.store.embedded.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.kernel.where.Matching;
import kontor.store.embedded.schema.NounColumn;
import kontor.store.embedded.schema.SqliteNounTable;
import org.jspecify.annotations.Nullable;

/**
 * A field in a select list: its column or, for a field inside a record, a callback that extracts it.
 *
 * @param sql the expression
 * @param values its parameters
 * @param column the column as which its values are read; null for JSON
 */
record FieldSql(
        String sql, List<@Nullable Object> values, @Nullable NounColumn column) {
    static FieldSql of(SqliteNounTable table, KernelCallbacks callbacks, String field) {
        var column = WhereSql.column(table, field);
        return column.field().equals(field)
                ? new FieldSql(column.quoted(), List.of(), column)
                : new FieldSql(KernelCallbacks.call(column), List.of(callbacks.inside(column, field)), null);
    }

    JsonNode json(@Nullable Object value) {
        if (column != null) {
            return column.json(value);
        }
        return value == null ? Matching.at(null, "") : kontor.kernel.model.Json.parseOwn(value.toString());
    }
}
