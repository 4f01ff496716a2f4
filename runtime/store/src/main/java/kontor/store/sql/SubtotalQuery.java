package kontor.store.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Breakdown;
import kontor.kernel.where.Breakdown.Key;
import kontor.kernel.where.Breakdown.Kind;
import kontor.kernel.where.Breakdown.Measure;
import kontor.kernel.where.Breakdown.Subtotal;
import kontor.kernel.where.Filter;
import kontor.store.sql.Dialect.Selected;
import org.jspecify.annotations.Nullable;

/**
 * The query for subtotals, in which the database computes only with integers. A number counts as a multiple of a unit: 12.50 is 1250 times
 * 1E-2. Rows are also grouped by that unit. A number that is too long for this, or has no column, is its own unit.
 */
public final class SubtotalQuery {
    private static final BigDecimal UPPER_HALF = BigDecimal.valueOf(1L << 32);

    private final Dialect dialect;
    private final List<Sql> selected = new ArrayList<>();
    private final List<String> grouped = new ArrayList<>();
    private final List<Reader<JsonNode>> keys = new ArrayList<>();
    private final List<Reader<Optional<BigDecimal>>> measures = new ArrayList<>();
    private final Sql from;

    private interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    public SubtotalQuery(Dialect dialect, Filter where, Breakdown what) {
        this.dialect = dialect;
        this.from = WhereSql.from(dialect, where);
        what.keys().forEach(key -> keys.add(key(key)));
        what.measures().forEach(measure -> measures.add(measure(measure)));
    }

    public Sql sql() {
        return Sql.of(
                "SELECT count(*)",
                Sql.of(selected.toArray()),
                from,
                grouped.isEmpty() ? "" : " GROUP BY " + String.join(", ", grouped));
    }

    /** Passes on a row of the result, and returns the number of rows that it stands for. */
    public long read(ResultSet row, Consumer<Subtotal> parts) throws SQLException {
        long rows = row.getLong(1);
        var values = new ArrayList<JsonNode>();
        for (var key : keys) {
            values.add(key.read(row));
        }
        var numbers = new ArrayList<@Nullable BigDecimal>();
        for (var measure : measures) {
            numbers.add(measure.read(row).orElse(null));
        }
        if (rows > 0) {
            parts.accept(new Subtotal(values, rows, numbers));
        }
        return rows;
    }

    /** Adds an expression to the result, and returns its position. */
    private int select(Object... expression) {
        selected.add(Sql.of(", ", Sql.of(expression)));
        return selected.size() + 1;
    }

    private Reader<JsonNode> group(Selected field) {
        int at = select(field.sql());
        grouped.add(Integer.toString(at));
        return row -> field.json().apply(row.getObject(at));
    }

    private Reader<JsonNode> key(Key key) {
        var field = dialect.selected(key.field());
        var column = dialect.column(key.field());
        if (key.daysIn() == null || column == null) {
            return group(field);
        }
        grouped.add(dialect.day(column, key.daysIn()));
        int at = select("min(", field.sql(), ")");
        return row -> field.json().apply(row.getObject(at));
    }

    private Reader<Optional<BigDecimal>> measure(Measure measure) {
        var field = dialect.selected(measure.field());
        var column = dialect.column(measure.field());
        var value = field.sql().text();
        return switch (column == null ? new Shape.Any() : column.shape()) {
            case Shape.Whole _ -> integers(measure.kind(), value);
            case Shape.Decimal _, Shape.Floating _ -> {
                var ifShort =
                        "CASE WHEN length(%s) <= 18 AND %s = 0 THEN ".formatted(value, dialect.position(value, 'E'));
                var places = "coalesce(length(%s) - nullif(%s, 0), 0)".formatted(value, dialect.position(value, '.'));
                var unit = ifShort + "'1E-' || " + places + " ELSE " + value + " END";
                var multiple = ifShort + "CAST(replace(%s, '.', '') AS BIGINT) ELSE 1 END".formatted(value);
                yield multiples(measure.kind(), multiple, new Selected(Sql.of(unit), field.json()));
            }
            default -> multiples(measure.kind(), "CAST(1 AS BIGINT)", field);
        };
    }

    private Reader<Optional<BigDecimal>> multiples(Kind kind, String multiple, Selected unit) {
        var units = group(unit);
        var result = integers(kind, multiple);
        return row -> {
            var one = units.read(row);
            return one.isNumber() ? result.read(row).map(one.decimalValue()::multiply) : Optional.empty();
        };
    }

    // The halves of 64 bits are added separately, so that neither sum overflows below 2^31 rows.
    private Reader<Optional<BigDecimal>> integers(Kind kind, String integer) {
        if (kind != Kind.SUM) {
            int at = select(kind.name(), "(", integer, ")");
            return row -> Optional.ofNullable(row.getBigDecimal(at));
        }
        int upper = select("sum(", integer, " >> 32)");
        int lower = select("sum(", integer, " & 4294967295)");
        return row -> row.getObject(upper) == null
                ? Optional.empty()
                : Optional.of(row.getBigDecimal(upper).multiply(UPPER_HALF).add(row.getBigDecimal(lower)));
    }
}
