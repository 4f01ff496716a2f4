package kontor.store.embedded.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.Aggregation.Function;
import kontor.kernel.port.Store.Figure;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Tally;
import kontor.store.embedded.schema.SqliteNounTable;
import kontor.store.embedded.sqlite.SqlConnection;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the rows that match a filter. SQL does the counting, by index where there is one. Sums, minimums and maximums are computed
 * here, row by row, because SQLite adds and compares numbers as 64-bit floats.
 */
public final class AggregateQuery {
    private AggregateQuery() {}

    public static List<Figure> run(
            SqlConnection db, SqliteNounTable table, Filter where, Aggregation aggregation, int limit)
            throws SQLException {
        var tally = new Tally(table.noun(), aggregation);
        var callbacks = new KernelCallbacks(db);
        var sql = new WhereSql(table, callbacks);
        var group = aggregation.by() == null ? null : FieldSql.of(table, callbacks, aggregation.by());
        var value = aggregation.field() == null ? null : FieldSql.of(table, callbacks, aggregation.field());
        var values = new ArrayList<@Nullable Object>();
        var select = "SELECT " + selected(group, values) + ", "
                + (aggregation.function() == Function.COUNT ? "count(*)" : selected(value, values)) + " FROM "
                + table.relation() + " WHERE _deleted = 0 AND " + sql.of(where);
        values.addAll(sql.values());
        if (aggregation.function() == Function.COUNT) {
            var counted = group == null ? select : select + " GROUP BY 1";
            db.forEachRow(
                    counted, row -> tally.put(name(tally, group, row), BigDecimal.valueOf(row.getLong(2))), values);
        } else {
            db.forEachRow(select, row -> tally.add(name(tally, group, row), json(value, row, 2)), values);
        }
        return tally.figures(limit);
    }

    private static String selected(@Nullable FieldSql field, List<@Nullable Object> values) {
        if (field == null) {
            return "NULL";
        }
        values.addAll(field.values());
        return field.sql();
    }

    private static @Nullable String name(Tally tally, @Nullable FieldSql group, ResultSet row) throws SQLException {
        var value = json(group, row, 1);
        return value == null ? null : tally.group(value);
    }

    private static @Nullable JsonNode json(@Nullable FieldSql field, ResultSet row, int column) throws SQLException {
        return field == null ? null : field.json(row.getObject(column));
    }
}
