package kontor.store.embedded.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.kernel.text.TimeText;
import kontor.store.sql.DecimalKey;
import kontor.store.sql.Dialect;
import kontor.store.sql.StoredNumbers;
import org.jspecify.annotations.Nullable;

/**
 * The column of a field in its noun's table.
 *
 * @param field the field's name
 * @param shape the field's type
 * @param kind how its values are stored
 * @param name the column's name
 * @param indexed whether the column has an index
 */
public record NounColumn(String field, Shape shape, Kind kind, String name, boolean indexed) implements Dialect.Column {
    /** How a field's values are stored. */
    public enum Kind {
        /** Unchanged. */
        TEXT("TEXT"),
        /** Unchanged. */
        WHOLE("INTEGER"),
        /** 0 or 1. */
        BOOL("INTEGER"),
        /** See {@link TimeColumns}. */
        INSTANT("INTEGER"),
        /** Local dates and times, see {@link SortableYear}. */
        LOCAL("TEXT"),
        /** As exact text, with a second column that holds the sort key. */
        KEYED("TEXT"),
        /** Everything that SQL does not compare. */
        JSON("TEXT");

        private final String type;

        Kind(String type) {
            this.type = type;
        }

        /** Returns the column's SQL type. */
        String type() {
            return type;
        }
    }

    /** Returns how values of a shape are stored. */
    public static Kind kind(Shape shape) {
        return switch (shape) {
            case Shape.Text _, Shape.Choice _ -> Kind.TEXT;
            case Shape.Whole _ -> Kind.WHOLE;
            case Shape.Bool _ -> Kind.BOOL;
            case Shape.Decimal _, Shape.Floating _ -> Kind.KEYED;
            case Shape.Time(var type) -> kind(type);
            case Shape.ListOf _, Shape.MapOf _, Shape.Struct _, Shape.Any _ -> Kind.JSON;
        };
    }

    private static Kind kind(Class<?> time) {
        if (time == Instant.class) {
            return Kind.INSTANT;
        }
        return time == LocalDate.class || time == LocalDateTime.class || time == LocalTime.class
                ? Kind.LOCAL
                : Kind.KEYED;
    }

    public String quoted() {
        return quoted(name);
    }

    /** Returns the quoted name of the column by which rows are compared. */
    @Override
    public String comparable() {
        return kind == Kind.KEYED ? quoted(keyName()) : quoted();
    }

    String keyName() {
        return name + "#";
    }

    public static String quoted(String name) {
        return "\"" + name.replace("\"", "\"\"") + "\"";
    }

    /** Returns the value to store. A value that does not fit, because it was written when the field had another type, becomes null. */
    @Nullable
    Object value(@Nullable JsonNode node) {
        if (node == null || node.isNull()) {
            return null;
        }
        return switch (kind) {
            case TEXT -> node.textValue();
            case WHOLE -> node.isIntegralNumber() && node.canConvertToLong() ? (Object) node.longValue() : null;
            case BOOL -> node.isBoolean() ? (Object) (node.booleanValue() ? 1L : 0L) : null;
            case INSTANT, LOCAL -> key(node);
            case KEYED -> key(node) == null ? null : node.asText();
            case JSON -> Json.text(node);
        };
    }

    /** Returns the key by which a value is compared, or null if the value has no order in this column. */
    @Override
    public @Nullable Object key(@Nullable JsonNode node) {
        if (node == null || node.isNull()) {
            return null;
        }
        return switch (kind) {
            case TEXT, WHOLE, BOOL -> value(node);
            case INSTANT, LOCAL, KEYED ->
                shape instanceof Shape.Time(var type)
                        ? (node.isTextual() ? timeKey(node.textValue(), type) : null)
                        : (node.isNumber() ? DecimalKey.of(node.decimalValue()) : null);
            case JSON -> null;
        };
    }

    private static @Nullable Object timeKey(String text, Class<?> type) {
        try {
            return switch (TimeText.parse(text, type)) {
                case Instant instant -> TimeColumns.of(instant);
                case OffsetDateTime time -> TimeColumns.of(time.toInstant());
                case ZonedDateTime time -> TimeColumns.of(time.toInstant());
                case Duration duration ->
                    DecimalKey.of(
                            BigDecimal.valueOf(duration.getSeconds()).add(BigDecimal.valueOf(duration.getNano(), 9)));
                case OffsetTime time -> DecimalKey.of(BigDecimal.valueOf(TimeText.sinceMidnightUtc(time)));
                case Object local -> SortableYear.encode(local.toString());
            };
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** Returns a stored value as JSON, with the node types that a parser would produce. */
    public JsonNode json(@Nullable Object value) {
        if (value == null) {
            return NullNode.getInstance();
        }
        return switch (kind) {
            case TEXT -> TextNode.valueOf(value.toString());
            case WHOLE -> StoredNumbers.whole(((Number) value).longValue());
            case BOOL -> BooleanNode.valueOf(((Number) value).longValue() != 0);
            case INSTANT -> Json.of(TimeColumns.read(value));
            case LOCAL -> TextNode.valueOf(SortableYear.decode(value.toString()));
            case KEYED ->
                shape instanceof Shape.Time
                        ? TextNode.valueOf(value.toString())
                        : StoredNumbers.parse(value.toString());
            case JSON -> Json.parseOwn(value.toString());
        };
    }
}
