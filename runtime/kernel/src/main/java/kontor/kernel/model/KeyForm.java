package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The form of a map's keys, which are of an enum or of one of the JDK's types.
 *
 * @param constants the names of the enum's constants; empty for another type
 * @param aliases maps each name that a constant has in other releases, in lower case, to its name in this one
 */
record KeyForm(Class<?> type, List<String> constants, Map<String, String> aliases) implements Form {
    private KeyForm(Class<?> type) {
        this(
                type,
                type.isEnum()
                        ? Stream.of(type.getEnumConstants())
                                .map(constant -> ((Enum<?>) constant).name())
                                .toList()
                        : List.of(),
                Map.of());
    }

    /** Returns the form of a type's keys, with the names in the {@code @Was} of its constants. */
    static KeyForm of(Class<?> type, Function<Class<?>, Map<String, String>> aliases) {
        var form = new KeyForm(type);
        return type.isEnum() ? form.knowing(new Shape.Choice(form.asValues().names(), aliases.apply(type))) : form;
    }

    /** Returns the shape that the constants have as values, which are in lower case. */
    Shape.Choice asValues() {
        var lower = new TreeMap<>(aliases);
        lower.replaceAll((_, constant) -> lower(constant));
        return new Shape.Choice(constants.stream().map(KeyForm::lower).toList(), lower);
    }

    /** Returns a copy with the aliases that the constants have as values. */
    KeyForm knowing(Shape.Choice values) {
        var known = new TreeMap<>(values.aliases());
        known.keySet().removeAll(values.names());
        known.replaceAll((_, name) -> constants.get(values.names().indexOf(name)));
        return new KeyForm(type, constants, known);
    }

    /** Returns a key under the name that its constant has in this release. */
    String current(String key) {
        return aliases.getOrDefault(lower(key), key);
    }

    static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    @Override
    public void check(JsonNode key, String pointer, Consumer<Problem> problems) {
        if (!isReadable(key.asText())) {
            var expected = type.isEnum() ? "one of " + String.join(", ", constants) : ValueForm.word(type);
            problems.accept(new Problem(pointer, "expected a key that is " + expected + ", got " + Fit.brief(key)));
        }
    }

    boolean isReadable(String key) {
        if (type.isEnum()) {
            return constants.stream()
                    .anyMatch(name -> name.equals(key) || lower(name).equals(key));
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
