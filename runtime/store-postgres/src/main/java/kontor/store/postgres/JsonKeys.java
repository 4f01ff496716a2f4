package kontor.store.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.model.Shape;
import kontor.store.sql.DecimalKey;
import org.jspecify.annotations.Nullable;

/**
 * The keys by which PostgreSQL compares the values inside lists, maps, records and fields of any JSON. A key is a text: a letter for the
 * type, and then something that is ordered as the values are. A list or an object has only a hash, since it is only tested for equality.
 */
final class JsonKeys {
    static final String NUMBER = "n";
    static final String TEXT = "t";
    static final String CONTAINER = "c";
    /** The members of a document for the container's own key and for those of its elements. No path has a part with a dot. */
    static final String OWN = ".";

    static final String ELEMENTS = "..";

    private JsonKeys() {}

    /** Returns the key of a value that is not null. */
    static String of(@Nullable Shape shape, JsonNode value) {
        if (value.isContainerNode()) {
            return CONTAINER + Ids.hash(literal(value, new StringBuilder()).toString());
        }
        if (value.isNumber()) {
            return NUMBER + DecimalKey.of(value.decimalValue());
        }
        var time = shape instanceof Shape.Time(var type) ? Times.key(value, type) : null;
        return time != null ? NUMBER + DecimalKey.of(time) : (value.isTextual() ? TEXT : "b") + value.asText();
    }

    // The same for containers that Jackson finds equal: 1.10 is 1.1, but 1.0 is not 1.
    private static StringBuilder literal(JsonNode value, StringBuilder text) {
        if (value.isObject()) {
            text.append('{');
            value.propertyStream()
                    .sorted(Map.Entry.comparingByKey())
                    .forEachOrdered(one -> literal(one.getValue(), text.append(Json.text(Json.of(one.getKey())))));
            return text.append('}');
        }
        if (value.isArray()) {
            text.append('[');
            value.forEach(one -> literal(one, text));
            return text.append(']');
        }
        return text.append(value.isNumber() ? value.isIntegralNumber() + of(null, value) : Json.text(value))
                .append(',');
    }

    /** Returns the {@code jsonb} with the keys of a value and of everything in it that a path or {@code $contains} reaches. */
    static String document(Shape shape, JsonNode value) {
        // Its texts are escaped already, and this is the one character that would be escaped again.
        return Json.text(node(shape, value)).replace(String.valueOf(Texts.HIGH_LEAD), "\\ud7ff");
    }

    private static JsonNode node(@Nullable Shape shape, JsonNode value) {
        var key = Texts.escape(of(shape, value));
        if (!value.isContainerNode()) {
            return TextNode.valueOf(key);
        }
        var node = Json.object().put(OWN, key);
        if (value.isArray()) {
            var elements = node.putArray(ELEMENTS);
            value.forEach(one -> elements.add(Texts.escape(of(element(shape), one))));
        }
        for (var member : value.properties()) {
            if (!member.getValue().isNull() && !member.getKey().contains(".")) {
                node.set(Texts.escape(member.getKey()), node(member(shape, member.getKey()), member.getValue()));
            }
        }
        return node;
    }

    static @Nullable Shape element(@Nullable Shape shape) {
        return shape instanceof Shape.ListOf(var element) ? element : null;
    }

    private static @Nullable Shape member(@Nullable Shape shape, String name) {
        var field = shape instanceof Shape.Struct struct ? struct.field(name) : null;
        return field != null ? field.shape() : shape instanceof Shape.MapOf(var value) ? value : null;
    }

    /** Returns where a shape has which types of times; empty if it has none. */
    static String times(Shape shape) {
        return switch (shape) {
            case Shape.Time(var type) -> type.getSimpleName();
            case Shape.ListOf(var element) -> times(element);
            case Shape.MapOf(var value) -> times(value);
            case Shape.Struct struct ->
                struct.fields().stream()
                        .map(field -> Map.entry(field.name(), times(field.shape())))
                        .filter(field -> !field.getValue().isEmpty())
                        .map(field -> "(" + field.getKey() + " " + field.getValue() + ")")
                        .sorted()
                        .collect(Collectors.joining());
            default -> "";
        };
    }
}
