package kontor.node.jars;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import kontor.sdk.Business;

/** Finds the businesses that are written in Kotlin, which the annotation processor does not see. */
public final class KotlinBusinesses {
    /** The compiler's mark of a module, unless that is one of Kotlin's own libraries or holds tests. */
    private static final Pattern MODULE =
            Pattern.compile("META-INF/(?!kotlin-stdlib|kotlin-reflect|kotlinx-)[^/]+(?<![-_]test)\\.kotlin_module");

    private static final String BUSINESS = Business.class.getName().replace('.', '/');

    /** Ends the search in class files that form a cycle. */
    private static final int MAX_DEPTH = 20;

    private record Type(boolean isCandidate, List<String> supertypes) {}

    private KotlinBusinesses() {}

    /** Returns the names of a jar's concrete Kotlin businesses. A list that the author has written takes precedence. */
    public static List<String> in(ZipFile jar) throws IOException {
        if (jar.stream().noneMatch(entry -> MODULE.matcher(entry.getName()).matches())
                || JarLayout.hasAuthorsList(jar)) {
            return List.of();
        }
        var types = new TreeMap<String, Type>();
        for (var entry :
                jar.stream().filter(one -> one.getName().endsWith(".class")).toList()) {
            try (var in = jar.getInputStream(entry)) {
                var model = ClassFile.of().parse(in.readAllBytes());
                types.put(model.thisClass().asInternalName(), type(model));
            } catch (IllegalArgumentException unreadable) {
                // The JVM could not load it either.
            }
        }
        return types.entrySet().stream()
                .filter(type -> type.getValue().isCandidate() && isBusiness(type.getKey(), types, 0))
                .map(type -> type.getKey().replace('/', '.'))
                .toList();
    }

    private static Type type(ClassModel model) {
        boolean isKotlin = model.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .anyMatch(annotation -> annotation.className().equalsString("Lkotlin/Metadata;"));
        boolean isLocal = model.findAttribute(Attributes.enclosingMethod()).isPresent();
        return new Type(
                isKotlin && !isLocal && !model.flags().has(AccessFlag.ABSTRACT),
                Stream.concat(model.superclass().stream(), model.interfaces().stream())
                        .map(ClassEntry::asInternalName)
                        .toList());
    }

    private static boolean isBusiness(String name, Map<String, Type> types, int depth) {
        var type = depth < MAX_DEPTH ? types.get(name) : null;
        return name.equals(BUSINESS)
                || (type != null && type.supertypes().stream().anyMatch(above -> isBusiness(above, types, depth + 1)));
    }
}
