package kontor.store.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;
import kontor.kernel.where.RowOrder;
import org.jspecify.annotations.Nullable;

/**
 * A noun's table in one kind of database: how it holds fields, and the SQL in which databases differ. An instance serves one query.
 *
 * <p>The table has the columns {@code id} and {@code _deleted} (0 or 1). A <em>key</em> is a {@code Long}, a
 * {@code Double} or a {@code String} that the database compares as {@link kontor.kernel.where.Matching} compares the value. A path of an
 * unknown field is refused with KON-3430.
 */
public interface Dialect {
    /** A field that the database compares by itself. */
    interface Column {
        Shape shape();

        /** Returns the expression for a row's key, which is NULL if the row has no value. */
        String comparable();

        /** Returns the key of a value, or null if no row can have the value. The key of a whole number is that number. */
        @Nullable
        Object key(JsonNode value);

        /** Compares two keys as the database does. By default numbers come first, and texts follow by their code points. */
        default int compare(Object a, Object b) {
            if (a instanceof Number x && b instanceof Number y) {
                return x instanceof Double || y instanceof Double
                        ? Double.compare(x.doubleValue(), y.doubleValue())
                        : Long.compare(x.longValue(), y.longValue());
            }
            return a instanceof String x && b instanceof String y
                    ? RowOrder.compareIds(x, y)
                    : Boolean.compare(a instanceof String, b instanceof String);
        }
    }

    /**
     * A field in a select list.
     *
     * @param sql the expression
     * @param json converts the expression's result to the field's value
     */
    record Selected(Sql sql, Function<@Nullable Object, JsonNode> json) {}

    /** Returns the table's quoted name. */
    String table();

    /** Returns what a query selects from: the table, or the candidates that a {@link RowSearch} has chosen. */
    default Sql source() {
        return Sql.of(table());
    }

    /** Whether an index holds all of a key, and not just its beginning. */
    default boolean isIndexedWhole(Object key) {
        return true;
    }

    /** Returns the expression for a row's number, or any constant if rows are found by their ids. */
    String rowNumber();

    /** Returns the column of a field, {@code id}, {@code version}, {@code createdAt} and {@code updatedAt} included; null if it has none. */
    @Nullable
    Column column(String path);

    /** Returns the condition, never NULL, for a field without a column, or for a search in a field that is not text. */
    Sql test(Filter.Compare compare);

    /** Returns the expression for the key by which a field without a column is sorted. */
    Sql sortKey(String path);

    Selected selected(String path);

    /** Returns the expression for the position of a letter or a dot in a text, counted from 1; 0 if it is absent. */
    default String position(String text, char sought) {
        return "instr(" + text + ", '" + sought + "')";
    }

    /** Returns an expression that is equal for two times of a column only if they fall on the same day in a zone; see {@link Days}. */
    default String day(Column column, ZoneId zone) {
        return column.comparable();
    }

    /** Returns the condition that holds for every row, or for none. */
    String constant(boolean holds);

    /** Returns the condition, never NULL, that an expression has a key, or that it has not. A null key stands for NULL. */
    Sql is(Sql expression, @Nullable Object key, boolean same);

    /** Returns the condition that a text column contains the text of a key. */
    Sql contains(String column, Object key);

    /** Returns the condition, never NULL, that a text column contains a text, ignoring case and accents. */
    default Sql matches(Column column, Filter.Compare compare) {
        return test(compare);
    }

    /** Returns the comparison of an expression with a key, by a sign between spaces. */
    default Sql compared(Sql expression, String sign, Object key) {
        return Sql.of(expression, sign, Sql.value(key));
    }

    /** Returns the condition that a column has one of some keys. */
    Sql in(String column, List<Object> keys);

    /** Returns an expression's part of {@code ORDER BY}, in which NULL is smaller than any key. */
    Sql order(Sql expression, boolean descending);
}
