package kontor.kernel.lint;

import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the classes in which businesses may use the language. */
final class BusinessClasses {
    static final String BUILT_IN = "kontor/kernel/builtin/";

    private BusinessClasses() {}

    /** Returns the businesses, their nested classes, and the classes that these use. */
    static List<ClassModel> of(Collection<? extends Class<?>> businesses, ClassFiles classes) {
        var found = new ArrayList<ClassModel>();
        var open = businesses.stream()
                .flatMap(BusinessClasses::withNested)
                .map(type -> type.getName().replace('.', '/'))
                .collect(Collectors.toCollection(ArrayDeque::new));
        var seen = new HashSet<>(open);
        var homes = open.stream()
                .map(name -> name.substring(0, name.lastIndexOf('/') + 1))
                .filter(home -> !home.isEmpty())
                .collect(Collectors.toSet());
        var unread = Stream.concat(Stream.of("java/", "kontor/sdk/", BUILT_IN), runtimeBeside(homes).stream())
                .toList();
        while (!open.isEmpty()) {
            var name = open.remove();
            var bytes = unread.stream().anyMatch(name::startsWith) ? null : classes.bytes(name);
            // A library that does not refer to the sdk is not followed.
            if (bytes != null
                    && (homes.stream().anyMatch(name::startsWith)
                            || new String(bytes, StandardCharsets.ISO_8859_1).contains("kontor/sdk/"))) {
                var type = Objects.requireNonNull(classes.type(name));
                found.add(type);
                for (var entry : type.constantPool()) {
                    if (entry instanceof MemberRefEntry member
                            && seen.add(member.owner().asInternalName())) {
                        open.add(member.owner().asInternalName());
                    }
                }
            }
        }
        return found;
    }

    /** Returns the packages of Kontor in which none of these lies. A business that is nested in its test leads to all of them. */
    static List<String> runtimeBeside(Collection<String> names) {
        return Stream.of(
                        "kontor/kernel/",
                        "kontor/testkit/virtual/",
                        "kontor/testkit/memory/",
                        "kontor/store/",
                        "kontor/ingress/",
                        "kontor/pekko/",
                        "kontor/connectors/")
                .filter(part -> names.stream().noneMatch(name -> name.startsWith(part) && !name.startsWith(BUILT_IN)))
                .toList();
    }

    private static Stream<Class<?>> withNested(Class<?> type) {
        return Stream.concat(
                Stream.of(type), Stream.of(type.getDeclaredClasses()).flatMap(BusinessClasses::withNested));
    }
}
