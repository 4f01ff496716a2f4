package kontor.store.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.kernel.model.Shape;
import kontor.kernel.text.AsciiCase;
import kontor.kernel.where.Filter;
import kontor.kernel.where.MailAddress;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.sdk.words.Condition.Operator;
import kontor.store.sql.Dialect.Column;
import org.jspecify.annotations.Nullable;

/**
 * Translates a filter into a SQL condition that is never NULL, so that NOT negates it exactly. Fields with a column become plain
 * comparisons, and everything else is left to the dialect. {@link RowSearch} chooses the indexes.
 */
public final class WhereSql {
    private static final int MAX_VALUES = 10_000;
    // Keeps the whole statement within SQLite's limits of 1,000,000 bytes and 250,000 parameters, each of which takes
    // at least three bytes.
    private static final int MAX_BYTES = 600_000;
    private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);

    private final Dialect dialect;

    private WhereSql(Dialect dialect) {
        this.dialect = dialect;
    }

    /** Returns the FROM and WHERE clauses of the rows that match, after a space. Refused with KON-3413 if the condition is too long. */
    public static Sql from(Dialect dialect, Filter filter) {
        var condition = new WhereSql(dialect).sql(filter);
        int bytes = condition.text().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw new KontorException(
                    Code.CONDITION_TOO_LONG,
                    "the condition comes to " + bytes + " bytes of SQL; at most " + MAX_BYTES
                            + " are possible. Compare a field with a list of values ($in), or split it over several requests");
        }
        return Sql.of(" FROM ", dialect.source(), " WHERE _deleted = 0 AND ", condition);
    }

    private Sql sql(Filter filter) {
        return switch (filter) {
            case Filter.All(var all) -> all.isEmpty() ? constant(true) : joined(all, " AND ");
            case Filter.Any(var any) -> any.isEmpty() ? constant(false) : joined(any, " OR ");
            case Filter.Not(var not) -> Sql.of("NOT (", sql(not), ")");
            case Filter.Compare compare -> compare(compare);
        };
    }

    private Sql constant(boolean holds) {
        return Sql.of(dialect.constant(holds));
    }

    // A balanced tree: SQLite nests a chain one level deeper for each member, and allows 1,000 levels.
    private Sql joined(List<Filter> filters, String word) {
        int half = filters.size() / 2;
        return half == 0
                ? Sql.of("(", sql(filters.getFirst()), ")")
                : Sql.of(
                        "(",
                        joined(filters.subList(0, half), word),
                        word,
                        joined(filters.subList(half, filters.size()), word),
                        ")");
    }

    private Sql compare(Filter.Compare compare) {
        var column = dialect.column(compare.field());
        if (column == null) {
            return dialect.test(compare);
        }
        boolean isText = column.shape() instanceof Shape.Text || column.shape() instanceof Shape.Choice;
        var value = compare.value();
        return switch (compare.operator()) {
            case EQ ->
                value instanceof MailAddress ? sameAddress(column, value.textValue()) : equal(column, value, true);
            case NE -> equal(column, value, false);
            case GT, GTE, LT, LTE -> ordered(column, compare.operator(), value);
            case IN -> in(column, value);
            case NIN -> Sql.of("NOT (", in(column, value), ")");
            case EXISTS -> exists(column, value.booleanValue());
            case MATCHES -> dialect.matches(column, compare);
            case STARTS_WITH -> isText ? startsWith(column, value.textValue()) : dialect.test(compare);
            case CONTAINS ->
                isText
                        ? existsAnd(column, dialect.contains(column.comparable(), text(column, value.textValue())))
                        : dialect.test(compare);
        };
    }

    private static Sql exists(Column column, boolean exists) {
        return Sql.of("(", column.comparable(), exists ? " IS NOT NULL)" : " IS NULL)");
    }

    // A comparison with NULL is NULL, and this makes it false.
    private static Sql existsAnd(Column column, Sql comparison) {
        return Sql.of("(", column.comparable(), " IS NOT NULL AND ", comparison, ")");
    }

    private Sql compared(Column column, String sign, Object key) {
        return dialect.compared(Sql.of(column.comparable()), sign, key);
    }

    /** Returns the key of a text in a column of text. */
    static Object text(Column column, String text) {
        return Objects.requireNonNull(column.key(TextNode.valueOf(text)));
    }

    private Sql equal(Column column, JsonNode value, boolean same) {
        if (value.isNull()) {
            return exists(column, !same);
        }
        var key = key(column, value);
        return key == null ? constant(!same) : Sql.of("(", dialect.is(Sql.of(column.comparable()), key, same), ")");
    }

    static @Nullable Object key(Column column, JsonNode value) {
        return column.shape() instanceof Shape.Whole ? whole(value) : column.key(value);
    }

    // 5.0 is the whole number 5. Null for 5.5, and for numbers that do not fit a long.
    private static @Nullable Long whole(JsonNode value) {
        if (!value.isNumber()) {
            return null;
        }
        var number = value.decimalValue();
        return number.stripTrailingZeros().scale() <= 0 && fitsLong(number) ? (Long) number.longValue() : null;
    }

    private static boolean fitsLong(BigDecimal number) {
        return number.compareTo(MIN_LONG) >= 0 && number.compareTo(MAX_LONG) <= 0;
    }

    private Sql ordered(Column column, Operator operator, JsonNode value) {
        if (column.shape() instanceof Shape.Whole && value.isNumber()) {
            return orderedWhole(column, operator, value.decimalValue());
        }
        var key = column.key(value);
        return key == null ? constant(false) : existsAnd(column, compared(column, sign(operator), key));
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
    private Sql orderedWhole(Column column, Operator operator, BigDecimal value) {
        boolean upwards = operator == Operator.GT || operator == Operator.GTE;
        if (!fitsLong(value)) {
            return (value.signum() < 0) == upwards ? exists(column, true) : constant(false);
        }
        boolean down = operator == Operator.GT || operator == Operator.LTE;
        var rounded = value.setScale(0, down ? RoundingMode.FLOOR : RoundingMode.CEILING);
        return existsAnd(column, compared(column, sign(operator), rounded.longValueExact()));
    }

    private Sql in(Column column, JsonNode members) {
        if (members.size() > MAX_VALUES) {
            throw new KontorException(
                    Code.CONDITION_TOO_LONG,
                    "a list of " + members.size() + " values; at most " + MAX_VALUES + " are compared");
        }
        var keys = new ArrayList<Object>();
        var none = constant(false);
        for (var member : members) {
            var key = member.isNull() ? null : key(column, member);
            if (key != null) {
                keys.add(key);
            } else if (member.isNull()) {
                none = exists(column, false);
            }
        }
        return keys.isEmpty()
                ? none
                : Sql.of("(", none, " OR ", existsAnd(column, dialect.in(column.comparable(), keys)), ")");
    }

    // In SQLite and under the collation "C", lower changes only ASCII.
    private static Sql sameAddress(Column column, String address) {
        return existsAnd(
                column,
                Sql.of("lower(", column.comparable(), ") = ", Sql.value(text(column, AsciiCase.lower(address)))));
    }

    private Sql startsWith(Column column, String prefix) {
        if (prefix.isEmpty()) {
            return exists(column, true);
        }
        var from = compared(column, " >= ", text(column, prefix));
        var end = successor(prefix);
        return existsAnd(
                column, end == null ? from : Sql.of(from, " AND ", compared(column, " < ", text(column, end))));
    }

    // The smallest text after all texts with the prefix, or null if there is none. The range can use an index.
    static @Nullable String successor(String prefix) {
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
