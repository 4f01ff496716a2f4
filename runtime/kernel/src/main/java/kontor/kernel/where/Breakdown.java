package kontor.kernel.where;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The subtotals that a store is asked for. It combines the rows that it can combine exactly, and the caller combines the rest. So the same
 * keys may come in several subtotals, down to one for each row.
 *
 * @param keys the fields in which the rows of one subtotal agree
 * @param measures the numbers to compute
 */
@ApiStatus.Internal
public record Breakdown(List<Key> keys, List<Measure> measures) {
    /**
     * A field by which rows are grouped.
     *
     * @param daysIn if set, only the day of a time in this zone matters, and a subtotal has the time of any of its rows
     */
    public record Key(String field, @Nullable ZoneId daysIn) {
        public Key(String field) {
            this(field, null);
        }
    }

    /** A function of a field's numbers. */
    public record Measure(Kind kind, String field) {}

    /** The functions. */
    public enum Kind {
        SUM,
        MIN,
        MAX
    }

    /**
     * The result for one or more rows.
     *
     * @param keys the value of each key
     * @param measures the result of each measure; null if none of the rows has a number
     */
    public record Subtotal(List<JsonNode> keys, long rows, List<@Nullable BigDecimal> measures) {}

    /** Returns the fields that have to be read. */
    public List<String> fields() {
        return Stream.concat(keys.stream().map(Key::field), measures.stream().map(Measure::field))
                .distinct()
                .toList();
    }

    /** Returns the subtotal of one row, given its values by field. */
    public Subtotal of(Function<String, JsonNode> row) {
        var numbers = new ArrayList<@Nullable BigDecimal>();
        for (var measure : measures) {
            var value = row.apply(measure.field());
            numbers.add(value.isNumber() ? value.decimalValue() : null);
        }
        return new Subtotal(keys.stream().map(Key::field).map(row).toList(), 1, numbers);
    }
}
