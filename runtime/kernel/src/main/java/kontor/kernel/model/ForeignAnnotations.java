package kontor.kernel.model;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the annotations of a business's own Jackson as if they were the node's. They have the same names but are other
 * classes, so Jackson would ignore them, and store a record under other names.
 */
final class ForeignAnnotations extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1L;

    private final JsonMapper mapper;

    ForeignAnnotations(JsonMapper mapper) {
        this.mapper = mapper;
    }

    @Override
    protected <A extends Annotation> @Nullable A _findAnnotation(Annotated annotated, Class<A> type) {
        var found = annotated.getAnnotation(type);
        var owner = annotated instanceof AnnotatedMember member ? member.getDeclaringClass() : annotated.getRawType();
        if (found != null || !(owner.getClassLoader() instanceof ReleaseContext)) {
            return found;
        }
        var namesake = ForeignCode.namesake(type, owner.getClassLoader());
        var foreign = namesake == type ? null : annotated.getAnnotation(namesake.asSubclass(Annotation.class));
        return foreign == null ? null : as(type, foreign);
    }

    @Override
    protected boolean _hasAnnotation(Annotated annotated, Class<? extends Annotation> type) {
        return _findAnnotation(annotated, type) != null;
    }

    @Override
    protected boolean _hasOneOf(Annotated annotated, Class<? extends Annotation>[] types) {
        return Stream.of(types).anyMatch(type -> _hasAnnotation(annotated, type));
    }

    // Without Jackson's cache, which would keep a release's classes.
    @Override
    public boolean isAnnotationBundle(Annotation annotation) {
        return Stream.of(annotation.annotationType().getAnnotations())
                .anyMatch(meta -> meta.annotationType().getName().equals(JacksonAnnotationsInside.class.getName()));
    }

    @Override
    public @Nullable Object findSerializer(Annotated annotated) {
        return ForeignCode.serializer(mapper, super.findSerializer(annotated));
    }

    @Override
    public @Nullable Object findContentSerializer(Annotated annotated) {
        return ForeignCode.serializer(mapper, super.findContentSerializer(annotated));
    }

    @Override
    public @Nullable Object findNullSerializer(Annotated annotated) {
        return ForeignCode.serializer(mapper, super.findNullSerializer(annotated));
    }

    @Override
    public @Nullable Object findKeySerializer(Annotated annotated) {
        return ForeignCode.keySerializer(super.findKeySerializer(annotated));
    }

    @Override
    public @Nullable Object findDeserializer(Annotated annotated) {
        return ForeignCode.deserializer(mapper, super.findDeserializer(annotated));
    }

    @Override
    public @Nullable Object findContentDeserializer(Annotated annotated) {
        return ForeignCode.deserializer(mapper, super.findContentDeserializer(annotated));
    }

    @Override
    public @Nullable Object findKeyDeserializer(Annotated annotated) {
        return ForeignCode.keyDeserializer(super.findKeyDeserializer(annotated));
    }

    @Override
    public @Nullable Object findSerializationConverter(Annotated annotated) {
        return ForeignCode.converter(super.findSerializationConverter(annotated));
    }

    @Override
    public @Nullable Object findSerializationContentConverter(AnnotatedMember annotated) {
        return ForeignCode.converter(super.findSerializationContentConverter(annotated));
    }

    @Override
    public @Nullable Object findDeserializationConverter(Annotated annotated) {
        return ForeignCode.converter(super.findDeserializationConverter(annotated));
    }

    @Override
    public @Nullable Object findDeserializationContentConverter(AnnotatedMember annotated) {
        return ForeignCode.converter(super.findDeserializationContentConverter(annotated));
    }

    @Override
    public @Nullable Object findNamingStrategy(AnnotatedClass annotated) {
        return ForeignCode.naming(super.findNamingStrategy(annotated));
    }

    private static <A> A as(Class<A> type, Annotation foreign) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> switch (method.getName()) {
                    case "annotationType" -> type;
                    case "equals" -> foreign.equals(arguments[0]);
                    default -> attribute(foreign, method);
                }));
    }

    private static Object attribute(Annotation foreign, Method attribute) throws ReflectiveOperationException {
        try {
            var value = foreign.annotationType().getMethod(attribute.getName()).invoke(foreign);
            return translated(value, attribute.getReturnType());
        } catch (NoSuchMethodException older) {
            return attribute.getDefaultValue();
        }
    }

    private static Object translated(Object value, Class<?> type) throws ReflectiveOperationException {
        return switch (value) {
            case Annotation nested -> as(type, nested);
            case Enum<?> constant -> type.getField(constant.name()).get(null);
            case Class<?> named
            when named.getName().startsWith("com.fasterxml.jackson.") && !ForeignCode.isTree(named) ->
                ForeignCode.namesake(named, ForeignAnnotations.class.getClassLoader());
            case Object[] values -> {
                var all = (Object[]) Array.newInstance(type.componentType(), values.length);
                for (int i = 0; i < all.length; i++) {
                    all[i] = translated(values[i], type.componentType());
                }
                yield all;
            }
            default -> value;
        };
    }
}
