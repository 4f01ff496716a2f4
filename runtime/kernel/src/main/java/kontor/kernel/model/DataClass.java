package kontor.kernel.model;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A Kotlin data class, as plain reflection sees it. Jackson's module for Kotlin cannot serve a node, because each release has its own copy
 * of Kotlin's classes.
 *
 * @param primary the primary constructor
 * @param names the names of its parameters
 * @param components the methods that return their values
 */
@ApiStatus.Internal
public record DataClass(Constructor<?> primary, List<String> names, List<Method> components) {
    private static final ClassValue<Optional<DataClass>> KNOWN = new ClassValue<>() {
        @Override
        protected Optional<DataClass> computeValue(Class<?> type) {
            return Optional.ofNullable(isKotlin(type) && !type.isRecord() ? read(type) : null);
        }
    };

    /** Returns null for any other class. */
    public static @Nullable DataClass of(Class<?> type) {
        return KNOWN.get(type).orElse(null);
    }

    private static boolean isKotlin(Class<?> type) {
        return Stream.of(type.getDeclaredAnnotations())
                .anyMatch(annotation -> annotation.annotationType().getName().equals("kotlin.Metadata"));
    }

    private static @Nullable DataClass read(Class<?> type) {
        var components = new ArrayList<Method>();
        for (var next = component(type, 1); next != null; next = component(type, components.size() + 1)) {
            components.add(next);
        }
        try {
            var primary = type.getDeclaredConstructor(
                    components.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
            var names = names(primary);
            return components.isEmpty() || names.size() < components.size() || !primary.trySetAccessible()
                    ? null
                    : new DataClass(primary, names, List.copyOf(components));
        } catch (NoSuchMethodException e) {
            return null;
        }
    }

    private static @Nullable Method component(Class<?> type, int number) {
        return Stream.of(type.getDeclaredMethods())
                .filter(method -> method.getName().matches("component" + number + "(\\$.*)?"))
                .filter(method -> method.getParameterCount() == 0 && !method.isBridge() && method.trySetAccessible())
                .findFirst()
                .orElse(null);
    }

    // Without the names of the parameters, the fields give them: those of the constructor are declared first.
    private static List<String> names(Constructor<?> primary) {
        return Stream.of(primary.getParameters()).allMatch(Parameter::isNamePresent)
                ? Stream.of(primary.getParameters()).map(Parameter::getName).toList()
                : Stream.of(primary.getDeclaringClass().getDeclaredFields())
                        .filter(field -> !Modifier.isStatic(field.getModifiers()))
                        .map(Field::getName)
                        .limit(primary.getParameterCount())
                        .toList();
    }

    /** Returns the property that a getter reads; null if it is none of the constructor's. */
    @Nullable
    String propertyOf(String getter) {
        return names.stream()
                .filter(name -> getter.equals(getterOf(name)))
                .findFirst()
                .orElse(null);
    }

    /** Whether a field holds a part of the value that no public getter returns. A logger or a lazy delegate does not. */
    boolean isPrivateState(Field field) {
        var getter = getterOf(field.getName());
        return (names.contains(field.getName()) || (field.getName().indexOf('$') < 0 && isValue(field.getType())))
                && !Modifier.isStatic(field.getModifiers())
                && !Modifier.isTransient(field.getModifiers())
                && Stream.of(field.getDeclaringClass().getMethods())
                        .noneMatch(method -> method.getName().equals(getter));
    }

    private static boolean isValue(Class<?> type) {
        return type.isPrimitive()
                || type.isEnum()
                || type.isRecord()
                || of(type) != null
                || Stream.of(
                                String.class,
                                Number.class,
                                Boolean.class,
                                Temporal.class,
                                UUID.class,
                                Collection.class,
                                Map.class)
                        .anyMatch(kind -> kind.isAssignableFrom(type));
    }

    private static String getterOf(String property) {
        return property.matches("is[^a-z].*") ? property : "get" + capitalized(property);
    }

    private static String capitalized(String name) {
        return name.charAt(0) < 128 ? Character.toUpperCase(name.charAt(0)) + name.substring(1) : name;
    }

    /** Returns the constructor that takes bit masks of the omitted arguments, and a marker; null if no parameter has a default. */
    @Nullable
    Constructor<?> withDefaults() {
        int count = names.size();
        return Stream.of(primary.getDeclaringClass().getDeclaredConstructors())
                .filter(one ->
                        one.isSynthetic() && one.getParameterCount() == count + Math.ceilDiv(count, Integer.SIZE) + 1)
                .filter(one ->
                        List.of(one.getParameterTypes()).subList(0, count).equals(List.of(primary.getParameterTypes())))
                .filter(one -> one.getParameterTypes()[count] == int.class && one.trySetAccessible())
                .findFirst()
                .orElse(null);
    }
}
