package kontor.kernel.model;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kontor.kernel.model.Shape.FieldShape;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The keys of the maps in a field. Their types are in its {@link Form}, because every key has the shape of a text. */
@ApiStatus.Internal
public final class MapKeys {
    private static final String LEVELS = "; ";

    private MapKeys() {}

    /** Returns the {@link #type} of the keys at each dotted path of a record, unless they are texts. */
    public static Map<String, String> types(Shape.Struct record) {
        var types = new TreeMap<String, String>();
        for (var field : record.fields()) {
            types.put(field.name(), type(field));
            if (DataUse.element(field.shape()) instanceof Shape.Struct inner) {
                types(inner).forEach((path, type) -> types.put(field.name() + "." + path, type));
            }
        }
        types.values().removeIf(String::isEmpty);
        return types;
    }

    /** Returns the types of a field's keys, outermost first, such as {@code one of SMALL, LARGE; Integer}. */
    public static String type(FieldShape field) {
        return keys(field.form())
                .map(key -> key.type().isEnum()
                        ? "one of " + String.join(", ", key.constants())
                        : key.type().getSimpleName())
                .collect(Collectors.joining(LEVELS));
    }

    /** Returns the enum constants in such a text. */
    public static List<String> constants(String type) {
        return Stream.of(type.split(LEVELS, -1))
                .flatMap(level -> new TypeText(level).constants().stream())
                .toList();
    }

    /** Returns the current name of a constant that was a key of a field. */
    public static String current(FieldShape field, String constant) {
        return keys(field.form())
                .map(key -> key.current(constant))
                .filter(name -> !name.equals(constant))
                .findFirst()
                .orElse(constant);
    }

    /** Returns a form with the keys of each map changed. The function is also told how many maps are around them. */
    static @Nullable Form with(@Nullable Form form, int level, BiFunction<KeyForm, Integer, KeyForm> change) {
        return switch (form) {
            case Forms.Elements(var element) ->
                new Forms.Elements(Objects.requireNonNull(with(element, level, change)));
            case Forms.Members(KeyForm key, var member) ->
                new Forms.Members(change.apply(key, level), with(member, level + 1, change));
            case Forms.Members(var key, var member) -> new Forms.Members(key, with(member, level, change));
            case null, default -> form;
        };
    }

    static Stream<KeyForm> keys(@Nullable Form form) {
        return switch (form) {
            case Forms.Elements(var element) -> keys(element);
            case Forms.Members(KeyForm key, var member) -> Stream.concat(Stream.of(key), keys(member));
            case Forms.Members members -> keys(members.member());
            case null, default -> Stream.empty();
        };
    }

    /** Whether a value has a key that its type cannot have. */
    static boolean misfit(@Nullable Form form, JsonNode value) {
        return switch (form) {
            case Forms.Elements(var element) -> value.valueStream().anyMatch(one -> misfit(element, one));
            case Forms.Members(var key, var member) ->
                value.propertyStream()
                        .anyMatch(one -> (key instanceof KeyForm type && !type.isReadable(one.getKey()))
                                || misfit(member, one.getValue()));
            case null, default -> false;
        };
    }
}
