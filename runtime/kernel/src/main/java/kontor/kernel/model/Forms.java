package kontor.kernel.model;

import com.fasterxml.jackson.databind.JavaType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Stream;
import kontor.kernel.model.Shape.FieldShape;
import kontor.sdk.KontorException;
import kontor.sdk.Ref;
import org.jspecify.annotations.Nullable;

/** Derives the {@link Form} of a component from its Java type, when its business is loaded. */
final class Forms {
    /** The records and beans around the type. One that contains itself is not checked again. */
    private final Set<Class<?>> above;

    private Forms(Set<Class<?>> above) {
        this.above = above;
    }

    /** Returns null if the type's shape says it all, or if the component has its own way to be read. */
    static @Nullable Form of(RecordComponent component, Set<Class<?>> above) {
        var type = component.getGenericType();
        try {
            return type == String.class || isAnnotated(component.getAccessor())
                    ? null
                    : new Forms(above).of(Json.MAPPER.constructType(type));
        } catch (LinkageError | TypeNotPresentException lacksAnOptionalLibrary) {
            return null;
        }
    }

    private @Nullable Form of(JavaType type) {
        var raw = type.getRawClass();
        if (raw == Object.class || raw == Ref.class || raw.isEnum() || ForeignCode.isTree(raw)) {
            return null;
        }
        if (type.isCollectionLikeType() || type.isMapLikeType()) {
            // A class that extends a collection without type arguments has no shape of a list or map.
            return raw.getTypeParameters().length == 0 ? null : container(type);
        }
        if (raw.isArray()) {
            return isJdks(raw) ? ValueForm.of(raw) : null;
        }
        if (raw.isRecord()) {
            return type.getBindings().isEmpty() ? null : fields(type);
        }
        return isJdks(raw) ? ValueForm.of(raw) : bean(type);
    }

    private static boolean isJdks(Class<?> type) {
        return type.isArray()
                ? isJdks(type.getComponentType())
                : type.isPrimitive() || type.getName().startsWith("java.");
    }

    private @Nullable Form container(JavaType type) {
        var content = type.getContentType();
        if (type.isMapLikeType()) {
            var key = key(type.getKeyType().getRawClass());
            var member = of(content);
            return key == null && member == null ? null : new Form.Members(key, member);
        }
        var unordered = type.isTypeOrSubTypeOf(SortedSet.class)
                && content.isRecordType()
                && !content.isTypeOrSubTypeOf(Comparable.class);
        var element = unordered ? unreadable(content, "is in a sorted set, but not Comparable") : of(content);
        return element == null ? null : new Form.Elements(element);
    }

    private static @Nullable Form key(Class<?> type) {
        if (type == String.class || type == Object.class || type == CharSequence.class) {
            return null;
        }
        if (isNoKey(type)) {
            return new Form.Unreadable(type.getSimpleName() + " cannot be made from the text of a key");
        }
        return type.isEnum() || isJdks(type) ? new KeyForm(type) : null;
    }

    /** Whether no text can become a map's key of this type. */
    static boolean isNoKey(Class<?> type) {
        return isJdks(type)
                ? Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)
                : !type.isEnum() && !isMadeOfOneValue(type) && !hasJacksonsAnnotations(type);
    }

    private @Nullable Form bean(JavaType type) {
        var raw = type.getRawClass();
        // Only the class's own code could tell whether a value fits.
        if (hasJacksonsAnnotations(raw) || isMadeOfOneValue(raw)) {
            return null;
        }
        if (type.isAbstract()) {
            return unreadable(type, "is an interface or abstract");
        }
        return Stream.of(raw.getDeclaredConstructors()).anyMatch(constructor -> constructor.getParameterCount() == 0)
                ? fields(type)
                : unreadable(type, "has no constructor without parameters");
    }

    private static Form unreadable(JavaType type, String reason) {
        return new Form.Unreadable(type.getRawClass().getSimpleName() + " " + reason);
    }

    private static boolean isMadeOfOneValue(Class<?> type) {
        var factories = Stream.of(type.getDeclaredMethods())
                .filter(method -> Modifier.isStatic(method.getModifiers())
                        && List.of("valueOf", "fromString").contains(method.getName()));
        return Stream.<Executable>concat(Stream.of(type.getDeclaredConstructors()), factories)
                .anyMatch(maker -> maker.getParameterCount() == 1);
    }

    private static boolean hasJacksonsAnnotations(@Nullable Class<?> type) {
        if (type == null || isJdks(type)) {
            return false;
        }
        var own = Stream.<AnnotatedElement[]>of(
                        new AnnotatedElement[] {type},
                        type.getDeclaredConstructors(),
                        type.getDeclaredMethods(),
                        type.getDeclaredFields())
                .flatMap(Stream::of)
                .anyMatch(Forms::isAnnotated);
        return own
                || hasJacksonsAnnotations(type.getSuperclass())
                || Stream.of(type.getInterfaces()).anyMatch(Forms::hasJacksonsAnnotations);
    }

    private static boolean isAnnotated(AnnotatedElement element) {
        return Stream.of(element.getAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().startsWith("com.fasterxml.jackson."));
    }

    private @Nullable Form fields(JavaType type) {
        var raw = type.getRawClass();
        if (above.contains(raw)) {
            return null;
        }
        var inner = new HashSet<>(above);
        inner.add(raw);
        try {
            return new Form.Fields(new Shape.Struct(raw, new Forms(inner).properties(type), true));
        } catch (KontorException | IllegalArgumentException containsItselfOrIsNoBean) {
            return null;
        }
    }

    private List<FieldShape> properties(JavaType type) {
        var fields = new ArrayList<FieldShape>();
        if (type.isRecordType()) {
            // The record's own shape has checked the components without type variables.
            for (var component : type.getRawClass().getRecordComponents()) {
                if (!(component.getGenericType() instanceof Class)) {
                    var filled = Json.MAPPER
                            .getTypeFactory()
                            .resolveMemberType(component.getGenericType(), type.getBindings());
                    fields.add(field(component.getName(), filled));
                }
            }
        } else {
            Json.MAPPER.getDeserializationConfig().introspect(type).findProperties().stream()
                    .filter(property -> property.couldDeserialize())
                    .forEach(property -> fields.add(field(property.getName(), property.getPrimaryType())));
            // Reflection guarantees no order, and every node must have the same schema.
            fields.sort(Comparator.comparing(FieldShape::name));
        }
        return List.copyOf(fields);
    }

    private FieldShape field(String name, JavaType type) {
        return FieldShape.plain(name, shape(type), false).with(of(type));
    }

    private Shape shape(JavaType type) {
        if (type.isCollectionLikeType()) {
            return new Shape.ListOf(shape(type.getContentType()));
        }
        return type.isMapLikeType()
                ? new Shape.MapOf(shape(type.getContentType()))
                : Shapes.ofClass(type.getRawClass(), new HashSet<>(above));
    }
}
