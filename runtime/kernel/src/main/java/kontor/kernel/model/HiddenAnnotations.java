package kontor.kernel.model;

import com.fasterxml.jackson.databind.JavaType;
import java.lang.annotation.Annotation;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import kontor.sdk.Personal;
import org.jetbrains.annotations.ApiStatus;

/** Finds annotations in the type arguments of generic records. The shape of a type argument is any JSON, so they have no effect. */
@ApiStatus.Internal
public final class HiddenAnnotations {
    /** Ends the search in a type that grows at each level. */
    private static final int MAX_TYPES = 500;

    private final Class<? extends Annotation> annotation;

    public HiddenAnnotations(Class<? extends Annotation> annotation) {
        this.annotation = annotation;
    }

    /** Returns the annotated components and constants in a field of a record, as {@code Contact.email}. */
    public List<String> in(Shape.Struct record, Shape.FieldShape field) {
        return record.type().isRecord() && DataUse.element(field.shape()) instanceof Shape.Struct
                ? in(Json.MAPPER.constructType(record.type()), field, false)
                        .distinct()
                        .toList()
                : List.of();
    }

    private Stream<String> in(JavaType owner, Shape.FieldShape field, boolean isInGeneric) {
        var component = RecordComponents.named(owner.getRawClass(), field.name());
        if (component == null || (annotation == Personal.class && component.isAnnotationPresent(Personal.class))) {
            return Stream.empty();
        }
        try {
            var type = Json.MAPPER.getTypeFactory().resolveMemberType(component.getGenericType(), owner.getBindings());
            if (!(DataUse.element(field.shape()) instanceof Shape.Struct record)) {
                return isInGeneric && DataUse.element(field.shape()) instanceof Shape.Any
                        ? reachedFrom(type)
                        : Stream.empty();
            }
            var element = element(type);
            boolean isGeneric = isInGeneric || record.type().getTypeParameters().length > 0;
            return element.hasRawClass(record.type())
                    ? record.fields().stream().flatMap(inner -> in(element, inner, isGeneric))
                    : Stream.empty();
        } catch (LinkageError | TypeNotPresentException lacksAnOptionalLibrary) {
            return Stream.empty();
        }
    }

    private static JavaType element(JavaType type) {
        var element = type;
        for (int depth = 0; element.isContainerType() && depth < Json.MAX_DEPTH; depth++) {
            element = element.getContentType();
        }
        return element;
    }

    private Stream<String> reachedFrom(JavaType start) {
        var found = Stream.<String>builder();
        var seen = new HashSet<JavaType>();
        var open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty() && seen.size() < MAX_TYPES) {
            var type = element(open.remove());
            var raw = type.getRawClass();
            if (JavaTypes.isJdks(raw) || !seen.add(type)) {
                continue;
            }
            Stream.ofNullable(raw.getRecordComponents())
                    .flatMap(Stream::of)
                    .filter(component -> component.isAnnotationPresent(annotation))
                    .forEach(component -> found.add(raw.getSimpleName() + "." + component.getName()));
            Stream.of(raw.getDeclaredFields())
                    .filter(member -> member.isEnumConstant() && member.isAnnotationPresent(annotation))
                    .forEach(constant -> found.add(raw.getSimpleName() + "." + constant.getName()));
            Stream.of(raw.getDeclaredFields())
                    .filter(member -> !raw.isEnum() && !Modifier.isStatic(member.getModifiers()))
                    .forEach(member -> open.add(Json.MAPPER
                            .getTypeFactory()
                            .resolveMemberType(member.getGenericType(), type.getBindings())));
            Stream.ofNullable(raw.getPermittedSubclasses())
                    .flatMap(Stream::of)
                    .forEach(subclass -> open.add(Json.MAPPER.constructType(subclass)));
        }
        return found.build();
    }
}
