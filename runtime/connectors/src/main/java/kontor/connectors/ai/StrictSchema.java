package kontor.connectors.ai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kontor.kernel.model.Json;

/**
 * Converts a JSON Schema to the strict subset that providers can enforce: all members required, no additional ones, and no
 * bounds. Constraints outside the subset become descriptions
 * (https://platform.openai.com/docs/guides/structured-outputs#supported-schemas).
 */
final class StrictSchema {
    private StrictSchema() {}

    /** Returns the strict schema, or empty if the schema has open objects, which cannot be enforced. */
    static Optional<ObjectNode> of(JsonNode schema) {
        var bound = schema.deepCopy();
        return bound instanceof ObjectNode object && object.path("properties").isObject() && narrow(object)
                ? Optional.of(object)
                : Optional.empty();
    }

    /** Returns the number of places that allow several types, at any depth. */
    static int unions(JsonNode schema) {
        var unions = schema.path("anyOf").isArray() ? 1 : 0;
        for (var inner : schema) {
            unions += unions(inner);
        }
        return unions;
    }

    /** Returns an answer with its constants spelled as in the schema: Anthropic does not enforce their case. */
    static JsonNode respelled(JsonNode answer, JsonNode schema) {
        if (schema.path("anyOf").isArray()) {
            return respelled(answer, schema.path("anyOf").path(0));
        }
        if (answer instanceof ObjectNode object) {
            object.properties()
                    .forEach(member -> member.setValue(respelled(
                            member.getValue(), schema.path("properties").path(member.getKey()))));
        } else if (answer instanceof ArrayNode list) {
            for (int i = 0; i < list.size(); i++) {
                list.set(i, respelled(list.get(i), schema.path("items")));
            }
        }
        var alike = schema.path("enum")
                .valueStream()
                .filter(constant -> constant.asText().equalsIgnoreCase(answer.textValue()))
                .toList();
        return alike.size() == 1 ? alike.getFirst() : answer;
    }

    private static boolean narrow(ObjectNode schema) {
        describe(schema);
        if (schema.path("anyOf").isArray()) {
            return all(schema.get("anyOf"));
        }
        return switch (schema.path("type").asText()) {
            case "" -> schema.has("enum");
            case "object" -> object(schema);
            case "array" -> schema.get("items") instanceof ObjectNode items && narrow(items);
            default -> true;
        };
    }

    private static boolean object(ObjectNode schema) {
        var properties = schema.path("properties");
        var open = schema.path("additionalProperties");
        if (!properties.isObject() || !(open.isMissingNode() || open.isBoolean() && !open.booleanValue())) {
            return false;
        }
        schema.put("additionalProperties", false);
        var required = schema.putArray("required");
        properties.fieldNames().forEachRemaining(required::add);
        return all(properties);
    }

    private static boolean all(Iterable<JsonNode> schemas) {
        for (var schema : schemas) {
            if (!(schema instanceof ObjectNode object) || !narrow(object)) {
                return false;
            }
        }
        return true;
    }

    private static void describe(ObjectNode schema) {
        var words = new ArrayList<String>();
        if (schema.path("description").isTextual()) {
            words.add(schema.get("description").asText());
        }
        say(schema, "minimum", "at least ", words);
        say(schema, "maximum", "at most ", words);
        say(schema, "maxLength", "at most that many characters: ", words);
        say(schema, "examples", "as ", words);
        if (!words.isEmpty()) {
            schema.put("description", String.join("; ", words));
        }
    }

    private static void say(ObjectNode schema, String key, String word, List<String> words) {
        var said = schema.remove(key);
        if (said != null) {
            words.add(word + Json.text(said.isArray() ? said.path(0) : said));
        }
    }
}
