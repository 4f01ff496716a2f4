package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The form of a map's keys, which are of an enum or of one of the JDK's types.
 *
 * @param constants the names of the enum's constants; empty for another type
 */
record KeyForm(Class<?> type, List<String> constants) implements Form {
    KeyForm(Class<?> type) {
        this(
                type,
                type.isEnum()
                        ? Stream.of(type.getEnumConstants())
                                .map(constant -> ((Enum<?>) constant).name())
                                .toList()
                        : List.of());
    }

    @Override
    public void check(JsonNode key, String pointer, Consumer<Problem> problems) {
        if (!isReadable(key.asText())) {
            var expected = type.isEnum() ? "one of " + String.join(", ", constants) : ValueForm.word(type);
            problems.accept(new Problem(pointer, "expected a key that is " + expected + ", got " + Fit.brief(key)));
        }
    }

    private boolean isReadable(String key) {
        if (type.isEnum()) {
            return constants.stream()
                    .anyMatch(name ->
                            name.equals(key) || name.toLowerCase(Locale.ROOT).equals(key));
        }
        // Reading these would load a class, or look up a host.
        if (List.of("Class", "URL").contains(type.getSimpleName())) {
            return true;
        }
        try {
            var map = Json.MAPPER.getTypeFactory().constructMapType(Map.class, type, Object.class);
            Json.MAPPER.treeToValue(Json.object().putNull(key), map);
            return true;
        } catch (IOException | RuntimeException e) {
            return false;
        }
    }

    @Override
    public void describe(ObjectNode schema) {
        schema.put("type", "string");
        if (type.isEnum()) {
            constants.forEach(schema.putArray("enum")::add);
        } else if (List.of(Integer.class, Long.class, Short.class, Byte.class).contains(type)) {
            schema.put("pattern", "^-?[0-9]+$");
        }
    }
}
