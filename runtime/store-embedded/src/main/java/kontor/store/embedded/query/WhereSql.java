package kontor.store.embedded.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.where.Filter;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import kontor.store.embedded.schema.NounColumn;
import kontor.store.embedded.schema.SqliteNounTable;
import org.jspecify.annotations.Nullable;

/**
 * Translates a filter into a SQL condition that is 0 or 1, never NULL, so that NOT negates it exactly. Plain fields become plain
 * comparisons, which can use indexes. Everything else calls the kernel for each row ({@link KernelCallbacks}).
 */
public final class WhereSql {
    private static final int MAX_BOUND_VALUES = 100;
    private static final int MAX_VALUES = 10_000;
    // Keeps the whole statement within SQLite's limits of 1,000,000 bytes and 250,000 parameters, each of which takes
    // at least three bytes.
    private static final int MAX_BYTES = 600_000;
    private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);

    private final SqliteNounTable table;
    private final KernelCallbacks callbacks;
    private final List<@Nullable Object> values = new ArrayList<>();

    public WhereSql(SqliteNounTable table, KernelCallbacks callbacks) {
        this.table = table;
        this.callbacks = callbacks;
    }

    /** A sort expression and its parameters. */
    record Key(String sql, List<@Nullable Object> values) {}

    /** Returns the parameters of all conditions so far, in order. */
    public List<@Nullable Object> values() {
        return values;
    }

    /** Returns the condition. Refused with KON-3413 when it is too long for SQLite. */
    public String of(Filter filter) {
        var sql = sql(filter);
        int bytes = sql.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw new KontorException(
                    Code.CONDITION_TOO_LONG,
                    "the condition comes to " + bytes + " bytes of SQL; at most " + MAX_BYTES
                            + " are possible. Compare a field with a list of values ($in), or split it over several requests");
        }
        return sql;
    }

    private String sql(Filter filter) {
        return switch (filter) {
            case Filter.All(var all) -> joined(all, " AND ", "1");
            case Filter.Any(var any) -> joined(any, " OR ", "0");
            case Filter.Not(var not) -> "NOT (" + sql(not) + ")";
            case Filter.Compare compare -> compare(compare);
        };
    }

    // A balanced tree: SQLite nests a chain one level deeper for each member, and allows 1,000 levels.
    private String joined(List<Filter> filters, String word, String none) {
        if (filters.size() <= 1) {
            return filters.isEmpty() ? none : "(" + sql(filters.getFirst()) + ")";
        }
        int half = filters.size() / 2;
        return "(" + joined(filters.subList(0, half), word, none) + word
                + joined(filters.subList(half, filters.size()), word, none) + ")";
    }

    private String compare(Filter.Compare compare) {
        var column = column(table, compare.field());
        var plain = column.field().equals(compare.field()) && column.kind() != NounColumn.Kind.JSON;
        if (!plain || onText(compare.operator()) && column.kind() != NounColumn.Kind.TEXT) {
            return byCallback(column, compare);
        }
        return plain(column, compare.operator(), compare.value());
    }

    private static boolean onText(Operator operator) {
        return operator == Operator.STARTS_WITH || operator == Operator.CONTAINS;
    }

    // The columns that every entity has, as if they were fields.
    private static @Nullable NounColumn systemColumn(String field) {
        return switch (field) {
            case "id" -> new NounColumn("id", new Shape.Text(), NounColumn.Kind.TEXT, "id", true);
            case "version" -> new NounColumn("version", new Shape.Whole(64), NounColumn.Kind.WHOLE, "_version", false);
            case "createdAt" -> time("createdAt", "_created");
            case "updatedAt" -> time("updatedAt", "_updated");
            default -> null;
        };
    }

    private static NounColumn time(String field, String name) {
        return new NounColumn(field, new Shape.Time(java.time.Instant.class), NounColumn.Kind.INSTANT, name, false);
    }

    /** Returns the column of a field or, for a field inside a record, the column of that record. */
    static NounColumn column(SqliteNounTable table, String path) {
        var system = systemColumn(path);
        if (system != null) {
            return system;
        }
        int dot = path.indexOf('.');
        var column = table.column(dot < 0 ? path : path.substring(0, dot));
        if (column == null) {
            throw new KontorException(Code.UNKNOWN_FIELD, table.noun().name() + " has no field '" + path + "'");
        }
        return column;
    }

    private String byCallback(NounColumn column, Filter.Compare compare) {
        values.add(callbacks.test(table, column, compare));
        return KernelCallbacks.call(column);
    }

    /** Returns the expression that sorts rows by a field. */
    Key key(String field) {
        var column = column(table, field);
        if (column.field().equals(field) && column.kind() != NounColumn.Kind.JSON) {
            return new Key(column.comparable(), List.of());
        }
        return new Key(KernelCallbacks.call(column), List.of(callbacks.key(table, column, field)));
    }

    private String plain(NounColumn column, Operator operator, JsonNode value) {
        var sql = column.comparable();
        return switch (operator) {
            case EQ -> equal(column, value, true);
            case NE -> equal(column, value, false);
            case GT, GTE, LT, LTE -> ordered(column, operator, value);
            case IN -> in(column, value);
            case NIN -> "NOT (" + in(column, value) + ")";
            case EXISTS -> value.booleanValue() ? "(" + sql + " IS NOT NULL)" : "(" + sql + " IS NULL)";
            case STARTS_WITH -> startsWith(sql, value.textValue());
            case CONTAINS -> {
                values.add(value.textValue());
                yield "(" + sql + " IS NOT NULL AND instr(" + sql + ", ?) > 0)";
            }
        };
    }

    private String equal(NounColumn column, JsonNode value, boolean same) {
        if (value.isNull()) {
            return "(" + column.comparable() + (same ? " IS NULL)" : " IS NOT NULL)");
        }
        var key = column.key(value);
        if (key == null && whole(value) != null) {
            key = whole(value);
        }
        if (key == null) {
            return same ? "0" : "1";
        }
        values.add(key);
        return "(" + column.comparable() + (same ? " IS ?)" : " IS NOT ?)");
    }

    // 5.0 is the whole number 5. Null for 5.5, and for numbers that do not fit a long.
    private static @Nullable Long whole(JsonNode value) {
        if (!value.isNumber()) {
            return null;
        }
        var number = value.decimalValue();
        return number.stripTrailingZeros().scale() <= 0
                        && number.compareTo(MIN_LONG) >= 0
                        && number.compareTo(MAX_LONG) <= 0
                ? (Long) number.longValue()
                : null;
    }

    private String ordered(NounColumn column, Operator operator, JsonNode value) {
        var sql = column.comparable();
        if (column.kind() == NounColumn.Kind.WHOLE && value.isNumber()) {
            return orderedWhole(sql, operator, value.decimalValue());
        }
        var key = column.key(value);
        if (key == null) {
            return "0";
        }
        values.add(key);
        return "(" + sql + " IS NOT NULL AND " + sql + sign(operator) + "?)";
    }

    private static String sign(Operator operator) {
        return switch (operator) {
            case GT -> " > ";
            case GTE -> " >= ";
            case LT -> " < ";
            case LTE -> " <= ";
            default -> throw new IllegalArgumentException(operator.wire() + " is no order");
        };
    }

    // Compares a column of whole numbers with any number: 1.5 lies between 1 and 2.
    private String orderedWhole(String sql, Operator operator, BigDecimal value) {
        boolean upwards = operator == Operator.GT || operator == Operator.GTE;
        if (value.compareTo(MAX_LONG) > 0 || value.compareTo(MIN_LONG) < 0) {
            return (value.signum() < 0) == upwards ? "(" + sql + " IS NOT NULL)" : "0";
        }
        boolean down = operator == Operator.GT || operator == Operator.LTE;
        values.add(value.setScale(0, down ? RoundingMode.FLOOR : RoundingMode.CEILING)
                .longValueExact());
        return "(" + sql + " IS NOT NULL AND " + sql + sign(operator) + "?)";
    }

    private String in(NounColumn column, JsonNode members) {
        if (members.size() > MAX_VALUES) {
            throw new KontorException(
                    Code.CONDITION_TOO_LONG,
                    "a list of " + members.size() + " values; at most " + MAX_VALUES + " are compared");
        }
        var keys = new ArrayList<Object>();
        boolean withNull = false;
        for (var member : members) {
            withNull |= member.isNull();
            var key = column.kind() == NounColumn.Kind.WHOLE ? whole(member) : column.key(member);
            if (key != null) {
                keys.add(key);
            }
        }
        var sql = column.comparable();
        var none = withNull ? "(" + sql + " IS NULL)" : "0";
        if (keys.isEmpty()) {
            return none;
        }
        return "(" + none + " OR (" + sql + " IS NOT NULL AND " + sql + " IN " + list(keys) + "))";
    }

    private String list(List<Object> keys) {
        if (keys.size() > MAX_BOUND_VALUES) {
            values.add(Json.text(Json.of(keys)));
            return "(SELECT value FROM json_each(?))";
        }
        values.addAll(keys);
        return IntStream.range(0, keys.size()).mapToObj(i -> "?").collect(Collectors.joining(", ", "(", ")"));
    }

    private String startsWith(String sql, String prefix) {
        if (prefix.isEmpty()) {
            return "(" + sql + " IS NOT NULL)";
        }
        values.add(prefix);
        var end = successor(prefix);
        if (end == null) {
            return "(" + sql + " IS NOT NULL AND " + sql + " >= ?)";
        }
        values.add(end);
        return "(" + sql + " IS NOT NULL AND " + sql + " >= ? AND " + sql + " < ?)";
    }

    // The smallest text after all texts with the prefix, or null if there is none. The range can use an index.
    private static @Nullable String successor(String prefix) {
        int end = prefix.length();
        while (end > 0) {
            int last = prefix.codePointBefore(end);
            end -= Character.charCount(last);
            if (last < Character.MAX_CODE_POINT) {
                int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
                return prefix.substring(0, end) + Character.toString(next);
            }
        }
        return null;
    }
}
