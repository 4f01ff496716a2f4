package kontor.store.cassandra.entity;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Shape;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;

/**
 * The kind of key by which an indexed field is looked up. Equal values have equal keys, and keys never contradict the
 * order of values, so a lookup by key finds a superset of the matches.
 */
public enum FieldKey {
    /** The field's own column. */
    WHOLE("bigint"),
    /** The field's own column. */
    FLAG("boolean"),
    /**
     * The text itself, or the prefix and a hash of a long text: an index rejects long terms, and the write with them.
     */
    WORD("text"),
    /** The field's own column, which nodes of earlier versions fill too. Only for texts whose length the kernel limits. */
    TEXT("text"),
    /** A time as a number. */
    NUMBER("bigint"),
    /** A decimal rounded to a double, or a duration in seconds. */
    REAL("double");

    /** The maximum size of a text that is its own key. */
    public static final int MAX_BYTES = 512;
    /** The key of the empty string, which an index would not hold. */
    public static final String EMPTY = "\u0000";

    private static final int PREFIX_LENGTH = 64;
    private static final long MAX_SECONDS = 9_000_000_000_000_000L;
    private static final long MILLIS = 1_000;

    private final String type;

    FieldKey(String type) {
        this.type = type;
    }

    /** Returns the CQL type of the key's column. */
    String type() {
        return type;
    }

    /** Returns whether the key is the field's column itself. */
    boolean usesFieldColumn() {
        return this == WHOLE || this == FLAG || this == TEXT;
    }

    /** Returns whether keys have the same order as values. */
    public boolean ordered() {
        return this == WHOLE || this == NUMBER || this == REAL;
    }

    /** Returns the kind of key for a shape, or null if the shape cannot be indexed. */
    static @Nullable FieldKey of(Shape shape) {
        return switch (shape) {
            case Shape.Text _, Shape.Choice _ -> WORD;
            case Shape.Whole _ -> WHOLE;
            case Shape.Bool _ -> FLAG;
            case Shape.Decimal _, Shape.Floating _ -> REAL;
            case Shape.Time(var type) -> of(type);
            case Shape.ListOf _, Shape.MapOf _, Shape.Struct _, Shape.Any _ -> null;
        };
    }

    /** Returns the kind of key that needs no column of its own, or null if the shape has none. */
    static @Nullable FieldKey inPlace(Shape shape) {
        var key = shape instanceof Shape.Text ? TEXT : of(shape);
        return key != null && key.usesFieldColumn() ? key : null;
    }

    // An index leaves out the longer texts that an earlier version has stored, so a query for one has to scan.
    private static boolean isTerm(String text) {
        return !text.isEmpty() && text.getBytes(StandardCharsets.UTF_8).length <= 8_000;
    }

    private static @Nullable FieldKey of(Class<?> time) {
        if (time == Duration.class) {
            return REAL;
        }
        return time == Instant.class
                        || time == OffsetDateTime.class
                        || time == ZonedDateTime.class
                        || time == LocalDate.class
                        || time == LocalDateTime.class
                        || time == LocalTime.class
                ? NUMBER
                : null;
    }

    /**
     * Returns the key of a value of the field, or null if it has none. A {@link #WHOLE} key exists only for integers.
     */
    @Nullable
    public Object key(Shape shape, @Nullable JsonNode value) {
        if (value == null || value.isNull()) {
            return null;
        }
        return switch (this) {
            case WHOLE -> value.isIntegralNumber() && value.canConvertToLong() ? (Object) value.longValue() : null;
            case FLAG -> value.isBoolean() ? (Object) value.booleanValue() : null;
            case WORD -> value.isTextual() ? word(value.textValue()) : null;
            case TEXT -> value.isTextual() && isTerm(value.textValue()) ? value.textValue() : null;
            case NUMBER -> time(shape, value) instanceof Long number ? number : null;
            case REAL ->
                value.isNumber()
                        ? (Object) real(value.decimalValue())
                        : time(shape, value) instanceof Double number ? number : null;
        };
    }

    private static String word(String text) {
        if (text.isEmpty()) {
            return EMPTY;
        }
        return text.length() <= MAX_BYTES / 3 || text.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES
                ? text
                : text.substring(
                                0,
                                Character.isHighSurrogate(text.charAt(PREFIX_LENGTH - 1))
                                        ? PREFIX_LENGTH - 1
                                        : PREFIX_LENGTH)
                        + "#"
                        + Ids.hash(text);
    }

    // Clamps to the range of a double. Adding 0.0 turns -0.0 into 0.0.
    private static double real(BigDecimal number) {
        return Math.clamp(number.doubleValue(), -Double.MAX_VALUE, Double.MAX_VALUE) + 0.0;
    }

    private static @Nullable Object time(Shape shape, JsonNode value) {
        if (!(shape instanceof Shape.Time(var type)) || !value.isTextual()) {
            return null;
        }
        try {
            return switch (TimeText.parse(value.textValue(), type)) {
                case Instant time -> millis(time);
                case OffsetDateTime time -> millis(time.toInstant());
                case ZonedDateTime time -> millis(time.toInstant());
                case LocalDateTime time -> millis(time.toInstant(ZoneOffset.UTC));
                case LocalDate day -> (Object) day.toEpochDay();
                case LocalTime time -> (Object) time.toNanoOfDay();
                case Duration time ->
                    (Object) real(BigDecimal.valueOf(time.getSeconds()).add(BigDecimal.valueOf(time.getNano(), 9)));
                default -> null;
            };
        } catch (DateTimeException e) {
            return null;
        }
    }

    /** Returns the milliseconds since 1970, clamped so that no instant overflows. */
    static long millis(Instant time) {
        return Math.clamp(time.getEpochSecond(), -MAX_SECONDS, MAX_SECONDS) * MILLIS + time.getNano() / 1_000_000;
    }
}
