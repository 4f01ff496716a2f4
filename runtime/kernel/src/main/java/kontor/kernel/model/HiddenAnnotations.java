package kontor.kernel.model;

import com.fasterxml.jackson.databind.JavaType;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.sdk.Personal;
import org.jetbrains.annotations.ApiStatus;

/** Finds the {@link Personal} components inside generic records that no shape shows, and that would therefore be stored in plain. */
@ApiStatus.Internal
public final class HiddenAnnotations {
    /** Ends the search in a type that grows at each level. */
    private static final int MAX_TYPES = 500;

    private HiddenAnnotations() {}

    /** Returns those in a field of a record, as {@code Contact.email}. */
    public static List<String> in(Shape.Struct record, Shape.FieldShape field) {
        return record.type().isRecord() && DataUse.element(field.shape()) instanceof Shape.Struct
                ? in(Json.MAPPER.constructType(record.type()), field, false)
                        .distinct()
                        .toList()
                : List.of();
    }

    private static Stream<String> in(JavaType owner, Shape.FieldShape field, boolean isInGeneric) {
        var component = Objects.requireNonNull(RecordComponents.named(owner.getRawClass(), field.name()));
        if (component.isAnnotationPresent(Personal.class)) {
            return Stream.empty();
        }
        try {
            var type = GenericRecords.typeOf(component, owner);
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

    private static Stream<String> reachedFrom(JavaType start) {
        var found = Stream.<String>builder();
        var seen = new HashSet<JavaType>();
        var open = new ArrayDeque<>(List.of(start));
        while (!open.isEmpty() && seen.size() < MAX_TYPES) {
            var type = element(open.remove());
            var raw = type.getRawClass();
            if (JavaTypes.isJdks(raw) || raw.isEnum() || !seen.add(type)) {
                continue;
            }
            Stream.ofNullable(raw.getRecordComponents())
                    .flatMap(Stream::of)
                    .filter(component -> component.isAnnotationPresent(Personal.class))
                    .forEach(component -> found.add(raw.getSimpleName() + "." + component.getName()));
            Stream.of(raw.getDeclaredFields())
                    .filter(member -> !Modifier.isStatic(member.getModifiers()))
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
