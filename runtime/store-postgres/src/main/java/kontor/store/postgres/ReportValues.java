package kontor.store.postgres;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;

/**
 * SQL that turns stored values into PostgreSQL's own types. A value that such a type cannot hold becomes NULL, so that one row does not
 * fail a whole report. Records are rebuilt from the fields of their shape, so no other member gets through.
 */
final class ReportValues {
    static final String TEXT = "text";

    // A history may hold any text from a time when the field had another type, so these match only what PostgreSQL
    // reads.
    private static final String LEAP_YEAR = "([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)";
    private static final String DAY = "(?!0000)([0-9]{4}-((0[1-9]|1[0-2])-(0[1-9]|1[0-9]|2[0-8])"
            + "|(0[13-9]|1[0-2])-(29|30)|(0[13578]|1[02])-31)|" + LEAP_YEAR + "-02-29)";
    private static final String FRACTION = "([.][0-9]{1,9})?";
    private static final String CLOCK = "([01][0-9]|2[0-3]):[0-5][0-9](:[0-5][0-9]" + FRACTION + ")?";
    private static final String SPAN =
            "P(?=.)(-?[0-9]{1,6}D)?(T(?=.)(-?[0-9]{1,9}H)?(-?[0-9]{1,9}M)?(-?[0-9]{1,9}" + FRACTION + "S)?)?";
    private static final String ZONE = "([[].*)?";
    private static final String NEAR_OFFSET = "(Z|[+-](0[0-9]|1[0-5])(:[0-5][0-9]){0,2})" + ZONE;
    /** The offsets that Java has, and that PostgreSQL does not read. */
    private static final String FAR_OFFSET = "[+-]1[6-8](:[0-5][0-9]){1,2}" + ZONE;
    /** A number beyond the range of {@code numeric}, as Java writes it. */
    private static final String HUGE = "-?[0-9.]+E[+-][0-9]{5,}";

    /** A type of time, and the texts that it reads. Those with a day can be infinite. */
    private record Time(String type, String pattern) {}

    private static final Time MOMENT = new Time("timestamp with time zone", DAY + "T" + CLOCK + NEAR_OFFSET);
    private static final Map<Class<?>, Time> TIMES = Map.of(
            Instant.class, MOMENT,
            OffsetDateTime.class, MOMENT,
            ZonedDateTime.class, MOMENT,
            LocalDateTime.class, new Time("timestamp without time zone", DAY + "T" + CLOCK),
            LocalDate.class, new Time("date", DAY),
            LocalTime.class, new Time("time without time zone", CLOCK),
            Duration.class, new Time("interval", SPAN));

    private ReportValues() {}

    /** Returns the type of a shape's column, as PostgreSQL prints it. */
    static String type(Shape shape) {
        return switch (shape) {
            case Shape.Text _, Shape.Choice _ -> TEXT;
            case Shape.Whole _ -> "bigint";
            case Shape.Decimal _, Shape.Floating _ -> "numeric";
            case Shape.Bool _ -> "boolean";
            case Shape.Time(var type) ->
                TIMES.containsKey(type) ? TIMES.get(type).type() : TEXT;
            case Shape.ListOf _, Shape.MapOf _, Shape.Struct _, Shape.Any _ -> "jsonb";
        };
    }

    /** Returns the value in a column of a noun's table. */
    static String ofColumn(Shape shape, String column) {
        return switch (FieldColumn.Kind.of(shape)) {
            case TEXT, WHOLE, BOOL, INSTANT -> column;
            case DECIMAL -> "CASE WHEN " + column + " !~ '" + HUGE + "' THEN " + column + "::numeric END";
            case TIME -> time((Shape.Time) shape, column);
            case JSON -> "(SELECT " + json(shape, "p.j", 0) + " FROM " + parsed(column) + " p(j))";
        };
    }

    /** Returns the value of a field in a JSON object, which may have it under an earlier name and with an earlier type. */
    static String ofMember(FieldShape field, String object) {
        var value = member(field, object);
        var text = "(" + value + " #>> '{}')";
        return switch (field.shape()) {
            case Shape.Text _ -> text;
            case Shape.Choice choice -> renamed(choice, text);
            case Shape.Whole _ ->
                "CASE WHEN " + text + " ~ '^-?[0-9]{1,19}$' THEN CASE WHEN " + text + "::numeric BETWEEN "
                        + Long.MIN_VALUE + " AND " + Long.MAX_VALUE + " THEN " + text + "::bigint END END";
            case Shape.Decimal _, Shape.Floating _ -> ifKind("number", value, text + "::numeric");
            case Shape.Bool _ -> ifKind("boolean", value, text + "::boolean");
            case Shape.Time time -> time(time, text);
            default -> json(field.shape(), value, 0);
        };
    }

    /** Returns the JSON of a field in an object: SQL's NULL if the object lacks it. */
    static String member(FieldShape field, String object) {
        return field.names().reversed().stream()
                .map(name -> object + " -> " + literal(name))
                .collect(Collectors.joining(", ", "coalesce(", ")"));
    }

    /** Returns a subquery whose one row has a stored JSON text as {@code jsonb}, which holds neither U+0000 nor the escapes of {@link Texts}. */
    static String parsed(String text) {
        var withoutNul = "replace(replace(" + text + ", E'\\\\\\\\', E'\\\\u005c'), E'\\\\u0000', chr(65533))";
        var withoutEscapes = "replace(replace(" + withoutNul + ", chr(2), ''), chr(3), '')";
        // OFFSET keeps the planner from parsing it again for each use.
        return "(SELECT regexp_replace(" + withoutEscapes + ", '([,:[]|^)" + HUGE
                + "', E'\\\\1null', 'g')::jsonb OFFSET 0)";
    }

    private static String time(Shape.Time shape, String text) {
        var time = TIMES.get(shape.type());
        if (time == null) {
            return text;
        }
        var beyond = time.pattern().startsWith(DAY)
                ? " WHEN %1$s ~ '^[+][0-9]{5}' THEN 'infinity' WHEN %1$s ~ '^(-[0-9]{4}|0000-)' THEN '-infinity'"
                        .formatted(text)
                : "";
        return "CASE WHEN " + text + " ~ '^" + time.pattern() + "$' THEN split_part(" + text + ", '[', 1)::"
                + time.type() + (time.equals(MOMENT) ? withFarOffset(text) : "") + beyond + " END";
    }

    private static String withFarOffset(String text) {
        return " WHEN " + text + " ~ '^" + DAY + "T" + CLOCK + FAR_OFFSET + "$' THEN (substring(" + text
                + " FROM '^.{11}[0-9:.]+')::timestamp - substring(" + text
                + " FROM '^.{11}[0-9:.]+([+-][0-9:]+)')::interval) AT TIME ZONE 'UTC'";
    }

    private static String renamed(Shape.Choice choice, String text) {
        return choice.aliases().isEmpty()
                ? text
                : new TreeMap<>(choice.aliases())
                        .entrySet().stream()
                                .map(alias -> " WHEN " + literal(alias.getKey()) + " THEN " + literal(alias.getValue()))
                                .collect(Collectors.joining("", "CASE " + text, " ELSE " + text + " END"));
    }

    private static String json(Shape shape, String value, int depth) {
        var each = "e" + depth;
        return switch (shape) {
            case Shape.Struct struct ->
                ifKind(
                        "object",
                        value,
                        struct.fields().stream()
                                .map(field -> " || jsonb_build_object(" + literal(field.name()) + ", "
                                        + json(field.shape(), member(field, value), depth + 1) + ")")
                                .collect(Collectors.joining("", "'{}'::jsonb", "")));
            case Shape.ListOf(var element) ->
                ifKind(
                        "array",
                        value,
                        "(SELECT coalesce(jsonb_agg(%s ORDER BY %s.n), '[]') FROM jsonb_array_elements(%s) WITH ORDINALITY %2$s(v, n))"
                                .formatted(json(element, each + ".v", depth + 1), each, value));
            case Shape.MapOf(var element) ->
                ifKind(
                        "object",
                        value,
                        "(SELECT coalesce(jsonb_object_agg(%2$s.k, %1$s), '{}') FROM jsonb_each(%3$s) %2$s(k, v))"
                                .formatted(json(element, each + ".v", depth + 1), each, value));
            default -> "nullif(" + value + ", 'null')";
        };
    }

    private static String ifKind(String kind, String value, String then) {
        return "CASE WHEN jsonb_typeof(" + value + ") = '" + kind + "' THEN " + then + " END";
    }

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
