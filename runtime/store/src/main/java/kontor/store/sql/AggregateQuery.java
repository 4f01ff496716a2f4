package kontor.store.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.port.Store.Figure;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Tally;
import kontor.store.sql.Dialect.Selected;
import org.jspecify.annotations.Nullable;

/**
 * Aggregates the rows that match a filter. SQL does the counting, by index where there is one. Sums, minimums and maximums are computed
 * here, row by row, because SQLite adds and compares numbers as 64-bit floats.
 */
public final class AggregateQuery {
    private final Tally tally;
    private final @Nullable Selected group;

    /** Null for a count. */
    private final @Nullable Selected value;

    private final Sql sql;

    public AggregateQuery(Dialect dialect, NounModel noun, Filter where, Aggregation aggregation) {
        this.tally = new Tally(noun, aggregation);
        this.group = aggregation.by() == null ? null : dialect.selected(aggregation.by());
        this.value = aggregation.field() == null ? null : dialect.selected(aggregation.field());
        this.sql = Sql.of(
                "SELECT ",
                group == null ? "NULL" : group.sql(),
                ", ",
                value == null ? "count(*)" : value.sql(),
                WhereSql.from(dialect, where),
                value == null && group != null ? " GROUP BY 1" : "");
    }

    public Sql sql() {
        return sql;
    }

    /** Takes a row of the query's result. */
    public void add(ResultSet row) throws SQLException {
        var name = group == null ? null : tally.group(json(group, row, 1));
        if (value == null) {
            tally.put(name, BigDecimal.valueOf(row.getLong(2)));
        } else {
            tally.add(name, json(value, row, 2));
        }
    }

    private static JsonNode json(Selected field, ResultSet row, int column) throws SQLException {
        return field.json().apply(row.getObject(column));
    }

    /** Returns the result, once all rows are added. */
    public List<Figure> figures(int limit) {
        return tally.figures(limit);
    }
}
