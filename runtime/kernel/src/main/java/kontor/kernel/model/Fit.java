package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Year;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.text.TimeText;
import org.jspecify.annotations.Nullable;

/**
 * Validates JSON against a shape and converts it to normal form: every field present and in order, with null for
 * missing values.
 */
public final class Fit {
    private static final int MAX_PROBLEMS = 20;
    private static final int MAX_NAMES = 6;
    private final List<Problem> problems = new ArrayList<>();
    private final boolean partial;
    private final boolean open;
    private final boolean checksForms;

    private Fit(boolean partial, boolean open) {
        this(partial, open, true);
    }

    private Fit(boolean partial, boolean open, boolean checksForms) {
        this.checksForms = checksForms;
        this.partial = partial;
        this.open = open;
    }

    /**
     * The outcome of a check.
     *
     * @param value the JSON in normal form; meaningless if there are problems
     * @param problems the violations, at most 20
     */
    public record Result(JsonNode value, List<Problem> problems) {
        public boolean fits() {
            return problems.isEmpty();
        }

        /** Whether there may be further problems. */
        public boolean isCutShort() {
            return problems.size() >= MAX_PROBLEMS;
        }
    }

    /** Checks a whole value. */
    public static Result whole(JsonNode node, Shape shape, String pointer) {
        return new Fit(false, false).result(node, shape, pointer);
    }

    /** Checks a whole value that was, or is about to be, converted from or to its Java type, which checks its forms. */
    public static Result typed(JsonNode node, Shape shape, String pointer) {
        return new Fit(false, false, false).result(node, shape, pointer);
    }

    /** Checks a whole value from another system, dropping members that a record does not have. */
    public static Result known(JsonNode node, Shape shape, String pointer) {
        return new Fit(false, true).result(node, shape, pointer);
    }

    private Result result(JsonNode node, Shape shape, String pointer) {
        var value = check(node, shape, pointer);
        return new Result(value, List.copyOf(problems));
    }

    /** Checks the value of one field, where null means clear. */
    public static Result field(JsonNode node, FieldShape field, String pointer) {
        var fit = new Fit(true, false);
        var value = fit.member(node, field, pointer);
        return new Result(value, List.copyOf(fit.problems));
    }

    private JsonNode check(JsonNode node, Shape shape, String pointer) {
        return switch (shape) {
            case Shape.Text _ -> expect(node.isTextual(), node, shape, pointer);
            case Shape.Bool _ -> expect(node.isBoolean(), node, shape, pointer);
            case Shape.Whole whole -> whole(node, whole, pointer);
            case Shape.Decimal _ -> expect(node.isNumber(), node, shape, pointer);
            case Shape.Floating _ -> exact(expect(node.isNumber(), node, shape, pointer));
            case Shape.Time time -> time(node, time, pointer);
            case Shape.Choice choice -> {
                var constant = Translation.value(choice, node);
                yield expect(choice.names().contains(constant.textValue()), constant, shape, pointer);
            }
            case Shape.ListOf list -> list(node, list, pointer);
            case Shape.MapOf map -> map(node, map, pointer);
            case Shape.Struct struct -> struct(node, struct, pointer);
            case Shape.Any _ -> exact(node);
        };
    }

    private JsonNode expect(boolean fits, JsonNode node, Shape shape, String pointer) {
        if (!fits) {
            problem(pointer, "expected " + shape.word() + ", got " + brief(node));
        }
        return node;
    }

    // Converts binary fractions to decimals, so that a value that is written and read again has the same text and hash.
    private static JsonNode exact(JsonNode node) {
        return switch (node.getNodeType()) {
            case NUMBER ->
                node.isFloat() || node.isDouble() ? Json.of(new BigDecimal(node.asText()).stripTrailingZeros()) : node;
            case ARRAY -> {
                var list = Json.MAPPER.createArrayNode();
                node.forEach(one -> list.add(exact(one)));
                yield list;
            }
            case OBJECT -> {
                var object = Json.object();
                node.properties().forEach(member -> object.set(member.getKey(), exact(member.getValue())));
                yield object;
            }
            default -> node;
        };
    }

    private JsonNode whole(JsonNode node, Shape.Whole shape, String pointer) {
        if (node.isNumber()
                && !node.isIntegralNumber()
                && node.decimalValue().stripTrailingZeros().scale() <= 0) {
            return whole(Json.of(node.decimalValue().toBigInteger()), shape, pointer);
        }
        var fits = node.isIntegralNumber() && (shape.bits() == 32 ? node.canConvertToInt() : node.canConvertToLong());
        return expect(fits, node, shape, pointer);
    }

    private JsonNode time(JsonNode node, Shape.Time shape, String pointer) {
        if (!node.isTextual() && !(node.isIntegralNumber() && shape.type() == Year.class)) {
            return expect(false, node, shape, pointer);
        }
        try {
            return Json.of(TimeText.parse(node.asText(), shape.type()));
        } catch (DateTimeException e) {
            problem(pointer, e.getMessage() + ", got " + brief(node));
            return node;
        }
    }

    private JsonNode list(JsonNode node, Shape.ListOf shape, String pointer) {
        if (!node.isArray()) {
            return expect(false, node, shape, pointer);
        }
        var result = Json.MAPPER.createArrayNode();
        for (int i = 0; i < node.size(); i++) {
            result.add(check(node.get(i), shape.element(), pointer + "/" + i));
        }
        return result;
    }

    private JsonNode map(JsonNode node, Shape.MapOf shape, String pointer) {
        if (!node.isObject()) {
            return expect(false, node, shape, pointer);
        }
        var result = Json.object();
        node.properties()
                .forEach(member -> result.set(
                        member.getKey(),
                        member.getValue().isNull()
                                ? NullNode.getInstance()
                                : check(member.getValue(), shape.value(), pointer + "/" + escape(member.getKey()))));
        return result;
    }

    private JsonNode struct(JsonNode node, Shape.Struct shape, String pointer) {
        if (!node.isObject()) {
            if (isJsonText(node)) {
                problem(pointer, "expected " + fields(shape) + ", got text with JSON in it; send the object itself");
                return node;
            }
            return expect(false, node, shape, pointer);
        }
        var result = Json.object();
        for (var field : shape.fields()) {
            result.set(field.name(), member(given(node, field, pointer), field, pointer + "/" + escape(field.name())));
        }
        if (!open && !shape.open()) {
            refuseUnknown((ObjectNode) node, shape, pointer);
        }
        return result;
    }

    /** Returns a field's value under any of its names, or else its default. */
    private @Nullable JsonNode given(JsonNode object, FieldShape field, String pointer) {
        var value = object.get(field.name());
        for (var name : field.evolution().names()) {
            var other = object.get(name);
            if (other != null && (value == null || value.isNull())) {
                value = other;
            } else if (other != null && !other.isNull() && !other.equals(value)) {
                problem(
                        pointer + "/" + escape(name),
                        "another name of " + field.name() + ", with another value; give one of the two");
            }
        }
        return value == null || (value.isNull() && field.required())
                ? field.evolution().fallback()
                : value;
    }

    private static String fields(Shape.Struct shape) {
        var names = shape.fields().stream().map(FieldShape::name).toList();
        var named = String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)));
        return names.isEmpty()
                ? "an object"
                : "an object with the fields " + named + (names.size() > MAX_NAMES ? ", …" : "");
    }

    private static boolean isJsonText(JsonNode node) {
        return node.isTextual() && node.textValue().stripLeading().startsWith("{");
    }

    private JsonNode member(@Nullable JsonNode node, FieldShape field, String pointer) {
        if (node == null || node.isNull()) {
            if (field.required() && !partial) {
                problem(pointer, "missing; expected " + field.shape().word());
            }
            return NullNode.getInstance();
        }
        int before = problems.size();
        var value = check(node, field.shape(), pointer);
        if ((checksForms || field.form() instanceof DecimalsForm)
                && field.form() != null
                && problems.size() == before
                && before < MAX_PROBLEMS) {
            field.form().check(value, pointer, found -> problem(found.pointer(), found.detail()));
        }
        if (field.least() != null
                && value.isNumber()
                && value.decimalValue().compareTo(BigDecimal.valueOf(field.least())) < 0) {
            problem(pointer, "expected " + field.least() + " or more, got " + brief(node));
        }
        return value;
    }

    private void refuseUnknown(ObjectNode node, Shape.Struct shape, String pointer) {
        node.fieldNames().forEachRemaining(name -> {
            if (shape.field(name) == null) {
                var known = shape.fields().stream().map(FieldShape::name).toList();
                problem(
                        pointer + "/" + escape(name),
                        "unknown field; " + Nearest.hint(name, known, "the fields are " + String.join(", ", known)));
            }
        });
    }

    private void problem(String pointer, String detail) {
        if (problems.size() < MAX_PROBLEMS) {
            problems.add(new Problem(pointer, detail));
        }
    }

    /**
     * Parses a time of one of the types that a record may have, as {@link TimeText#parse} does.
     *
     * @throws DateTimeParseException if the text is invalid; the message says what is expected
     */
    public static Object parseTime(String text, Class<?> type) {
        try {
            return TimeText.parse(text, type);
        } catch (DateTimeException e) {
            throw new DateTimeParseException(String.valueOf(e.getMessage()), text, 0, e);
        }
    }

    /** Escapes a name for use in a JSON pointer (RFC 6901). */
    public static String escape(String name) {
        return name.replace("~", "~0").replace("/", "~1");
    }

    static String brief(JsonNode node) {
        var text = Json.text(node);
        return text.length() <= 60 ? text : text.substring(0, 57) + "...";
    }
}
