package kontor.kernel.policy;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Shape;
import kontor.sdk.Ref;
import org.jspecify.annotations.Nullable;

/** Finds the components of the type {@link Ref} in a record and in its JSON. */
public final class References {
    private References() {}

    /**
     * The id of a row in a payload or an entity.
     *
     * @param target the record of the row's noun
     */
    record Reference(String pointer, Class<?> target, String id) {}

    /** Returns the record of a {@link Ref}, or of a collection or a map of them; null for any other type. */
    public static @Nullable Class<?> target(@Nullable Type type) {
        if (type instanceof GenericArrayType array) {
            return target(array.getGenericComponentType());
        }
        if (!(type instanceof ParameterizedType generic)) {
            return null;
        }
        var last = List.of(generic.getActualTypeArguments()).getLast();
        return generic.getRawType() == Ref.class && last instanceof Class<?> record ? record : target(last);
    }

    static List<Reference> in(Shape.Struct record, JsonNode value) {
        var found = new ArrayList<Reference>();
        collect(record, null, value, "", found);
        return found;
    }

    private static void collect(
            Shape shape, @Nullable Class<?> target, JsonNode value, String pointer, List<Reference> found) {
        switch (shape) {
            case Shape.Struct record
            when value.isObject() ->
                record.fields()
                        .forEach(field -> collect(
                                field.shape(),
                                target(record.declaredType(field)),
                                value.path(field.name()),
                                pointer + "/" + Fit.escape(field.name()),
                                found));
            case Shape.ListOf(var element) ->
                IntStream.range(0, value.size())
                        .forEach(i -> collect(element, target, value.path(i), pointer + "/" + i, found));
            case Shape.MapOf(var element) ->
                value.properties()
                        .forEach(member -> collect(
                                element,
                                target,
                                member.getValue(),
                                pointer + "/" + Fit.escape(member.getKey()),
                                found));
            case Shape.Text _
            when target != null && value.isTextual() -> found.add(new Reference(pointer, target, value.textValue()));
            default -> {}
        }
    }

    /** Returns the record that each component refers to, by dotted name. */
    static Map<String, Class<?>> declaredBy(Shape shape) {
        var found = new LinkedHashMap<String, Class<?>>();
        switch (shape) {
            case Shape.Struct record -> {
                for (var field : record.fields()) {
                    var target = target(record.declaredType(field));
                    if (target != null) {
                        found.put(field.name(), target);
                    }
                    declaredBy(field.shape()).forEach((path, inner) -> found.put(field.name() + "." + path, inner));
                }
            }
            case Shape.ListOf(var element) -> found.putAll(declaredBy(element));
            case Shape.MapOf(var element) -> found.putAll(declaredBy(element));
            default -> {}
        }
        return found;
    }
}
