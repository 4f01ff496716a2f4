package kontor.kernel.run.replay;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.kernel.model.SecretParts;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import kontor.sdk.Was;
import kontor.sdk.spi.EagerResource;
import org.jspecify.annotations.Nullable;

/**
 * How the objects of a class are compared when the body of a step captures them.
 *
 * @param variant its first name, if its objects may differ from others only in their class
 */
record CapturedClass(
        Kind kind, List<Field> fields, @Nullable String variant) {
    private static final Pattern TOOLS = Pattern.compile(
            "(kontor\\.(sdk|kernel)|org\\.slf4j|ch\\.qos|org\\.apache\\.logging|java\\.util\\.concurrent)\\..*");

    private static final ClassValue<CapturedClass> KNOWN = new ClassValue<>() {
        @Override
        protected CapturedClass computeValue(Class<?> type) {
            return new CapturedClass(
                    kindOf(type),
                    fieldsOf(type)
                            .filter(field -> !SecretParts.isSecret(type, field.getName()))
                            .toList(),
                    variantOf(type));
        }
    };

    enum Kind {
        /** Its fields are further captured values. */
        FUNCTION,
        /** A record, or another class with {@code equals}. */
        DATA,
        /** It may be data, or the first of many objects that make up a client. */
        OBJECT,
        /** A value that its text describes. */
        PRINTED,
        /** The business, a resource, or a tool. */
        IGNORED
    }

    static CapturedClass of(Class<?> type) {
        return KNOWN.get(type);
    }

    private static Kind kindOf(Class<?> type) {
        if (Business.class.isAssignableFrom(type)
                || AutoCloseable.class.isAssignableFrom(type)
                || fieldsOf(type).anyMatch(field -> Rule.class.isAssignableFrom(field.getType()))) {
            return Kind.IGNORED;
        }
        if (type.isHidden() || type.isAnonymousClass() || EagerResource.class.isAssignableFrom(type)) {
            return Kind.FUNCTION;
        }
        if (!type.isRecord() && TOOLS.matcher(type.getName()).matches()) {
            return Kind.IGNORED;
        }
        if (type.getModule().isNamed()) {
            return overrides(type, "equals") && overrides(type, "toString") ? Kind.PRINTED : Kind.IGNORED;
        }
        return overrides(type, "equals") ? Kind.DATA : Kind.OBJECT;
    }

    private static @Nullable String variantOf(Class<?> type) {
        boolean isVariant = fieldsOf(type).findAny().isEmpty()
                || hasTwin(type)
                || Stream.concat(Stream.of(type.getInterfaces()), Stream.ofNullable(type.getSuperclass()))
                        .anyMatch(parent -> !parent.getModule().isNamed());
        var was = type.getAnnotation(Was.class);
        var name = was == null || was.value().length == 0 ? type.getSimpleName() : was.value()[0];
        return isVariant ? name.toLowerCase(Locale.ROOT) : null;
    }

    private static boolean hasTwin(Class<?> type) {
        var names = fieldsOf(type).map(Field::getName).toList();
        return type.isRecord()
                && Stream.of(type.getNestMembers())
                        .anyMatch(other -> other != type
                                && fieldsOf(other).map(Field::getName).toList().equals(names));
    }

    private static boolean overrides(Class<?> type, String name) {
        return Stream.of(type.getMethods())
                .anyMatch(method -> method.getName().equals(name) && method.getDeclaringClass() != Object.class);
    }

    private static Stream<Field> fieldsOf(Class<?> type) {
        return Stream.<Class<?>>iterate(
                        type, one -> one != null && !one.getModule().isNamed(), Class::getSuperclass)
                .flatMap(one -> Stream.of(one.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers())
                        && !Modifier.isTransient(field.getModifiers())
                        && field.trySetAccessible());
    }
}
