package kontor.kernel.where;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Spellings;
import kontor.kernel.text.Folding;
import kontor.kernel.text.TimeText;
import kontor.sdk.spi.Spelling;
import kontor.sdk.words.Condition.Operator;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** Evaluates filters. This is the reference: a store that pushes a filter down must give exactly the same results. */
public final class Matching {
    private Matching() {}

    /** Whether an entity that exists matches. */
    public static boolean test(Filter filter, NounModel noun, String id, EntityState entity) {
        return prepare(filter, noun).test(id, entity);
    }

    /** Returns the test of an id and its entity, for many rows: it looks up each field and converts each operand once. */
    @ApiStatus.Internal
    public static BiPredicate<String, EntityState> prepare(Filter filter, NounModel noun) {
        return switch (filter) {
            case Filter.All(var all) -> {
                var tests = all.stream().map(one -> prepare(one, noun)).toList();
                yield (id, entity) -> tests.stream().allMatch(one -> one.test(id, entity));
            }
            case Filter.Any(var any) -> {
                var tests = any.stream().map(one -> prepare(one, noun)).toList();
                yield (id, entity) -> tests.stream().anyMatch(one -> one.test(id, entity));
            }
            case Filter.Not(var not) -> prepare(not, noun).negate();
            case Filter.Compare(var field, var operator, var value) -> {
                var shape = Filters.shape(noun, field);
                var values = compared(noun, field);
                var operand = operand(Spellings.of(noun.shape()).at(field), operator, value);
                yield (id, entity) -> compare(shape, operator, values.apply(id, entity), operand);
            }
        };
    }

    /** Returns the reader of a field's value as it is compared and sorted, given an id and its entity. */
    @ApiStatus.Internal
    public static BiFunction<String, EntityState, JsonNode> compared(NounModel noun, String path) {
        var record = Spellings.of(noun.shape());
        var spellings = record.at(path);
        return record.hasSpelledKey(path)
                ? (_, entity) -> spellings.keyed(spelled(record, entity, path))
                : (id, entity) -> spellings.keyed(value(entity, id, path));
    }

    /** Returns a field's value as it is stored. A key of a map in the path may have another spelling there. */
    @ApiStatus.Internal
    public static JsonNode stored(NounModel noun, EntityState entity, String id, String path) {
        var record = Spellings.of(noun.shape());
        return record.hasSpelledKey(path) ? spelled(record, entity, path) : value(entity, id, path);
    }

    private static JsonNode spelled(Spellings record, EntityState entity, String path) {
        return record.find(Objects.requireNonNullElse(entity.state(), Json.object()), path);
    }

    /** Returns an operand as it is compared with the {@linkplain Spellings#keyed keyed} value of its field. */
    @ApiStatus.Internal
    public static JsonNode operand(Spellings spellings, Operator operator, JsonNode value) {
        if (!spellings.vary()) {
            return value;
        }
        return switch (operator) {
            case EQ, NE, GT, GTE, LT, LTE, EXISTS -> spellings.keyed(value);
            case IN, NIN ->
                Json.list().addAll(value.valueStream().map(spellings::keyed).toList());
            case STARTS_WITH, CONTAINS, MATCHES ->
                spellings.own() != null && value.isTextual()
                        ? Json.of(Spelling.folded(value.textValue()))
                        : spellings.element().keyed(value);
        };
    }

    /** Returns the name of the group for a value of a field, or null for JSON null. */
    @ApiStatus.Internal
    public static @Nullable String group(NounModel noun, String field, JsonNode value) {
        return text(
                Filters.shape(noun, field), Spellings.of(noun.shape()).at(field).usual(value));
    }

    /** Whether a filter holds if each of its fields is null. */
    @ApiStatus.Internal
    public static boolean holdsForNull(Filter filter) {
        return switch (filter) {
            case Filter.All(var all) -> all.stream().allMatch(Matching::holdsForNull);
            case Filter.Any(var any) -> any.stream().anyMatch(Matching::holdsForNull);
            case Filter.Not(var not) -> !holdsForNull(not);
            case Filter.Compare(var _, var operator, var value) ->
                compare(null, operator, NullNode.getInstance(), value);
        };
    }

    /** A field's value: the record's own, dotted to reach into records, or one that every entity has. */
    public static JsonNode value(EntityState entity, String id, String path) {
        return switch (path) {
            case "id" -> Json.of(id);
            case "version" -> Json.of(entity.version());
            case "createdAt" -> Json.of(entity.createdAt());
            case "updatedAt" -> Json.of(entity.updatedAt());
            default -> at(entity.state(), path);
        };
    }

    /** Returns a field of an object, with dots to reach into records, or JSON null if it is absent. */
    public static JsonNode at(@Nullable JsonNode object, String path) {
        var node = object;
        int from = 0;
        for (int dot = path.indexOf('.'); dot >= 0 && node != null; dot = path.indexOf('.', from)) {
            node = node.get(path.substring(from, dot));
            from = dot + 1;
        }
        var value = node == null ? null : node.get(path.substring(from));
        return value == null ? NullNode.getInstance() : value;
    }

    private static boolean compare(@Nullable Shape shape, Operator operator, JsonNode field, JsonNode value) {
        return switch (operator) {
            case EQ -> equal(shape, field, value);
            case NE -> !equal(shape, field, value);
            case GT -> ordered(shape, field, value) && order(shape, field, value) > 0;
            case GTE -> ordered(shape, field, value) && order(shape, field, value) >= 0;
            case LT -> ordered(shape, field, value) && order(shape, field, value) < 0;
            case LTE -> ordered(shape, field, value) && order(shape, field, value) <= 0;
            case IN -> among(shape, field, value);
            case NIN -> !among(shape, field, value);
            case EXISTS -> value.booleanValue() != field.isNull();
            case STARTS_WITH -> field.isTextual() && field.textValue().startsWith(value.textValue());
            case CONTAINS -> contains(shape, field, value);
            case MATCHES -> field.isTextual() && Folding.of(field.textValue()).contains(Folding.of(value.textValue()));
        };
    }

    private static boolean among(@Nullable Shape shape, JsonNode field, JsonNode values) {
        for (var value : values) {
            if (equal(shape, field, value)) {
                return true;
            }
        }
        return false;
    }

    private static boolean contains(@Nullable Shape shape, JsonNode field, JsonNode value) {
        if (field.isArray()) {
            var element = shape instanceof Shape.ListOf list ? list.element() : null;
            for (var one : field) {
                if (equal(element, one, value)) {
                    return true;
                }
            }
            return false;
        }
        return field.isTextual() && value.isTextual() && field.textValue().contains(value.textValue());
    }

    /** Whether two values are equal: numbers by value, times by instant, everything else literally. */
    public static boolean equal(@Nullable Shape shape, JsonNode a, JsonNode b) {
        if (b instanceof MailAddress address) {
            return address.matches(a);
        }
        if (a.isNull() || b.isNull()) {
            return a.isNull() && b.isNull();
        }
        return ordered(shape, a, b) ? order(shape, a, b) == 0 : a.equals(Matching::compareParts, b);
    }

    // A small long is read back from JSON as an int.
    private static int compareParts(JsonNode a, JsonNode b) {
        if (a.isIntegralNumber() && b.isIntegralNumber()) {
            return a.bigIntegerValue().compareTo(b.bigIntegerValue());
        }
        return a.equals(b) ? 0 : 1;
    }

    /** Returns a canonical string that is the same for {@link #equal} values, or null for JSON null. */
    public static @Nullable String text(@Nullable Shape shape, JsonNode value) {
        if (value.isNull()) {
            return null;
        }
        if (value.isNumber()) {
            return value.decimalValue().stripTrailingZeros().toPlainString();
        }
        if (!value.isTextual()) {
            return Json.text(value);
        }
        if (!(shape instanceof Shape.Time time)) {
            return value.textValue();
        }
        return switch (TimeText.parse(value.textValue(), time.type())) {
            case OffsetDateTime at -> at.toInstant().toString();
            case ZonedDateTime at -> at.toInstant().toString();
            case OffsetTime at -> Long.toString(TimeText.sinceMidnightUtc(at));
            case Object at -> at.toString();
        };
    }

    private static boolean ordered(@Nullable Shape shape, JsonNode a, JsonNode b) {
        return (a.isNumber() && b.isNumber()) || (a.isTextual() && b.isTextual());
    }

    /** Compares two numbers or two strings: times by instant, other strings by code point. */
    public static int order(@Nullable Shape shape, JsonNode a, JsonNode b) {
        if (a.isNumber()) {
            return a.decimalValue().compareTo(b.decimalValue());
        }
        if (shape instanceof Shape.Time time) {
            return times(TimeText.parse(a.textValue(), time.type()), TimeText.parse(b.textValue(), time.type()));
        }
        return compareCodePoints(a.textValue(), b.textValue());
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static int times(Object a, Object b) {
        return switch (a) {
            case Instant instant -> instant.compareTo((Instant) b);
            case Duration duration -> duration.compareTo((Duration) b);
            case OffsetDateTime time -> time.toInstant().compareTo(((OffsetDateTime) b).toInstant());
            case ZonedDateTime time -> time.toInstant().compareTo(((ZonedDateTime) b).toInstant());
            case OffsetTime time ->
                Long.compare(TimeText.sinceMidnightUtc(time), TimeText.sinceMidnightUtc((OffsetTime) b));
            default -> ((Comparable) a).compareTo(b);
        };
    }

    // The order of UTF-8 bytes, which is what stores compare by; String.compareTo differs past U+FFFF.
    static int compareCodePoints(String a, String b) {
        int i = 0;
        while (i < a.length() && i < b.length()) {
            int x = a.codePointAt(i);
            int y = b.codePointAt(i);
            if (x != y) {
                return Integer.compare(x, y);
            }
            i += Character.charCount(x);
        }
        return Integer.compare(a.length(), b.length());
    }
}
