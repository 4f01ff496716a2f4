package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes values in the first names of a {@link Lineage}: the opposite of {@link Translation}, for readers that must not
 * notice a rename.
 */
public final class FirstNames {
    private FirstNames() {}

    /** Rewrites a value of a shape. A part that the lineage does not name stays as it is, and so does the order of members. */
    public static JsonNode value(Lineage lineage, Shape shape, JsonNode value) {
        if (lineage.parts().isEmpty()) {
            return value;
        }
        return switch (shape) {
            case Shape.Choice choice
            when value.isTextual() -> {
                var part = ofConstant(lineage, choice, value.textValue());
                yield part == null ? value : Json.of(part.names().getFirst().substring(Lineage.CONSTANT.length()));
            }
            case Shape.Struct struct when value.isObject() -> record(lineage, struct, value);
            case Shape.ListOf(var element)
            when value.isArray() ->
                Json.list()
                        .addAll(value.valueStream()
                                .map(one -> value(lineage, element, one))
                                .toList());
            case Shape.MapOf(var element)
            when value.isObject() -> {
                var map = Json.object();
                value.properties().forEach(one -> map.set(one.getKey(), value(lineage, element, one.getValue())));
                yield map;
            }
            default -> value;
        };
    }

    private static JsonNode record(Lineage lineage, Shape.Struct shape, JsonNode value) {
        var record = Json.object();
        for (var member : value.properties()) {
            var field = shape.field(member.getKey());
            var part = field == null ? null : lineage.partWithAny(field.names());
            if (field == null || part == null) {
                record.set(member.getKey(), member.getValue());
            } else {
                record.set(part.names().getFirst(), value(part, field.shape(), member.getValue()));
            }
        }
        return record;
    }

    // A first name that another constant has taken since would make the two the same.
    static @Nullable Lineage ofConstant(Lineage lineage, Shape.Choice choice, String constant) {
        var names = names(choice, constant).stream()
                .map(name -> Lineage.CONSTANT + name)
                .toList();
        var part = lineage.partWithAny(names);
        return part != null && names.contains(part.names().getFirst()) ? part : null;
    }

    /** Returns the names of a constant in all releases, the current one last. */
    static List<String> names(Shape.Choice choice, String constant) {
        var earlier = choice.aliases().entrySet().stream()
                .filter(alias -> alias.getValue().equals(constant));
        return Stream.concat(earlier.map(Map.Entry::getKey), Stream.of(constant))
                .toList();
    }

    /** Returns a key of flow control, computed from a message of this type, in the form that it has in every release. */
    public static @Nullable Object key(Model model, String type, @Nullable Object key) {
        var verb = model.lineage().parts().isEmpty() ? null : model.verb(type);
        if (verb == null) {
            return key;
        }
        return switch (key) {
            case Enum<?> constant -> key(model, verb, Shapes.of(constant.getDeclaringClass()), constant);
            case Record record -> key(model, verb, Shapes.struct(record.getClass()), record);
            case List<?> list -> list.stream().map(one -> key(model, type, one)).toList();
            case null, default -> key;
        };
    }

    // The store remembers the names of what a payload has. Any other type has only its annotations.
    private static JsonNode key(Model model, VerbModel verb, Shape declared, Object key) {
        return inPayload(model.lineage().partOf(verb), verb.shape(), declared, key)
                .findFirst()
                .orElseGet(() -> value(Lineage.ofShape(declared), declared, Json.of(key)));
    }

    private static Stream<JsonNode> inPayload(Lineage lineage, Shape shape, Shape declared, Object key) {
        return switch (shape) {
            case Shape.Choice choice
            when declared instanceof Shape.Choice other && choice.names().equals(other.names()) ->
                Stream.of(value(lineage, shape, Json.of(key)));
            case Shape.Struct struct
            when struct.type() == key.getClass() -> Stream.of(value(lineage, shape, Json.of(key)));
            case Shape.Struct struct ->
                struct.fields().stream()
                        .flatMap(field -> inPayload(lineage.part(field.name()), field.shape(), declared, key));
            case Shape.ListOf(var element) -> inPayload(lineage, element, declared, key);
            case Shape.MapOf(var element) -> inPayload(lineage, element, declared, key);
            default -> Stream.empty();
        };
    }

    /**
     * Returns a lineage whose first names are those that a reader of a shape knows: the ones that it had, and for each
     * other renamed part the one that the reader has been getting.
     *
     * @param inUse the names that the reader has been getting
     */
    public static Lineage pinned(Lineage known, Shape shape, InUse inUse) {
        var parts = new ArrayList<>(known.parts());
        switch (shape) {
            case Shape.Struct struct -> struct.fields().forEach(field -> pin(known, field, inUse, parts));
            case Shape.Choice choice ->
                choice.names().stream()
                        .filter(name -> choice.aliases().containsValue(name) && ofConstant(known, choice, name) == null)
                        .map(name -> last(names(choice, name), inUse::hasConstant, name))
                        .forEach(name -> parts.add(Lineage.named(List.of(Lineage.CONSTANT + name))));
            case Shape.ListOf(var element) -> {
                return pinned(known, element, inUse);
            }
            case Shape.MapOf(var element) -> {
                return pinned(known, element, inUse);
            }
            default -> {
                // It has no names.
            }
        }
        return new Lineage(known.names(), null, List.copyOf(parts));
    }

    private static void pin(Lineage known, Shape.FieldShape field, InUse inUse, List<Lineage> parts) {
        var name = last(field.names(), inUse::hasField, field.name());
        var before = known.partWithAny(field.names());
        var after = pinned(before == null ? Lineage.named(List.of(name)) : before, field.shape(), inUse.below(name));
        if (before != null) {
            parts.set(parts.indexOf(before), after);
        } else if (field.names().size() > 1 || !after.parts().isEmpty()) {
            parts.add(after);
        }
    }

    private static String last(List<String> names, Predicate<String> test, String otherwise) {
        return names.reversed().stream().filter(test).findFirst().orElse(otherwise);
    }

    /** The names that another release has in a record or an enum. */
    public interface InUse {
        boolean hasField(String name);

        boolean hasConstant(String name);

        /** Returns the names in the type of a field. */
        InUse below(String field);
    }
}
