package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import kontor.kernel.model.Shape.FieldShape;

/**
 * Reads JSON that another release wrote, older or newer: members and constants get this release's names, and missing members their
 * backfill. Everything else stays as it is, and a value that needs no change is not copied.
 */
public final class Translation {
    private Translation() {}

    /** Translates a value into the names of a shape, and adds what its migrations can compute. */
    public static JsonNode value(Shape shape, JsonNode value) {
        return switch (shape) {
            case Shape.Choice choice
            when value.isTextual() && choice.aliases().containsKey(value.textValue()) ->
                Json.of(choice.aliases().get(value.textValue()));
            case Shape.Struct struct
            when value instanceof ObjectNode object -> withBackfills(struct, migrated(struct, members(struct, object)));
            default -> elements(shape, value, Translation::value);
        };
    }

    /** Translates a whole record, and adds its backfills. It calls no migration of the record, because a row must follow from its events. */
    public static ObjectNode record(Shape.Struct shape, ObjectNode object) {
        return withBackfills(shape, members(shape, object));
    }

    private static ObjectNode migrated(Shape.Struct shape, ObjectNode object) {
        var result = object;
        for (var field : shape.fields()) {
            var fill = field.evolution().fill();
            if (fill != null) {
                result = fill.supply(shape, result);
            }
        }
        return result;
    }

    private static ObjectNode withBackfills(Shape.Struct shape, ObjectNode object) {
        var result = object;
        for (var field : shape.fields()) {
            var backfill = field.evolution().backfill();
            if (backfill != null && !(field.required() ? result.hasNonNull(field.name()) : result.has(field.name()))) {
                result = copy(result).set(field.name(), backfill);
            }
        }
        return result;
    }

    /** Translates some members of a record, as in a change, without adding backfills. */
    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object.
    public static ObjectNode members(Shape.Struct shape, ObjectNode object) {
        var result = object;
        for (var field : shape.fields()) {
            for (var name : field.evolution().names()) {
                if (!name.equals(field.name()) && result.has(name)) {
                    result = copy(result);
                    var moved = result.remove(name);
                    if (!result.hasNonNull(field.name())) {
                        result.set(field.name(), moved);
                    }
                }
            }
            var given = result.path(field.name());
            var translated = value(field.shape(), given);
            if (translated != given) {
                result = copy(result).set(field.name(), translated);
            }
        }
        return result;
    }

    /** Translates a value into the names of a shape, and drops the members that its records do not have. */
    public static JsonNode known(Shape shape, JsonNode value) {
        var translated = value(shape, value);
        if (!(shape instanceof Shape.Struct struct) || !translated.isObject()) {
            return elements(shape, translated, Translation::known);
        }
        var known = Json.object();
        for (var field : struct.fields()) {
            if (translated.has(field.name())) {
                known.set(field.name(), known(field.shape(), translated.get(field.name())));
            }
        }
        return known;
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object.
    private static JsonNode elements(Shape shape, JsonNode value, BiFunction<Shape, JsonNode, JsonNode> translate) {
        var result = value;
        if (shape instanceof Shape.ListOf(var element) && value instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                var translated = translate.apply(element, list.get(i));
                if (translated != list.get(i)) {
                    result = result == value ? Json.list().addAll(list) : result;
                    ((ArrayNode) result).set(i, translated);
                }
            }
        } else if (shape instanceof Shape.MapOf(var element) && value instanceof ObjectNode map) {
            for (var member : map.properties()) {
                var translated = translate.apply(element, member.getValue());
                if (translated != member.getValue()) {
                    result = (result == value ? copy(map) : (ObjectNode) result).set(member.getKey(), translated);
                }
            }
        }
        return result;
    }

    private static ObjectNode copy(ObjectNode object) {
        return Json.object().setAll(object);
    }

    /** Translates a dotted path into the names of a shape, as far as the shape knows its parts. */
    public static String path(Shape shape, String path) {
        int dot = path.indexOf('.');
        var first = dot < 0 ? path : path.substring(0, dot);
        if (shape instanceof Shape.MapOf(var value) && dot >= 0) {
            return first + "." + path(value, path.substring(dot + 1));
        }
        var field = shape instanceof Shape.Struct struct ? struct.field(first) : null;
        if (field == null) {
            return path;
        }
        return dot < 0 ? field.name() : field.name() + "." + path(field.shape(), path.substring(dot + 1));
    }

    /**
     * Returns a string that changes whenever the translation of a field's stored values does. It is empty if the values
     * are read unchanged.
     */
    public static String signature(FieldShape field) {
        var backfill = field.evolution().backfill();
        return (backfill == null ? "" : "=" + Json.text(backfill)) + signature(field.shape());
    }

    private static String signature(Shape shape) {
        return switch (shape) {
            case Shape.Choice choice when !choice.aliases().isEmpty() -> new TreeMap<>(choice.aliases()).toString();
            case Shape.ListOf(var element) -> signature(element);
            case Shape.MapOf(var element) -> signature(element);
            case Shape.Struct struct ->
                struct.fields().stream()
                        .filter(Translation::affects)
                        .map(field -> "(" + field.name() + field.names() + signature(field) + ")")
                        .collect(Collectors.joining());
            default -> "";
        };
    }

    /**
     * Returns whether a field may be stored under another name, or with a value other than the one that it reads as.
     */
    public static boolean affects(FieldShape field) {
        return field.names().size() > 1
                || field.evolution().fill() != null
                || !signature(field).isEmpty();
    }
}
