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
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import kontor.sdk.Business;
import kontor.sdk.spi.Code;

/** Finds the businesses that are written in Kotlin, which the annotation processor does not see. */
public final class KotlinBusinesses {
    /** The compiler's mark of a module, unless that is one of Kotlin's own libraries. */
    private static final Pattern MODULE =
            Pattern.compile("META-INF/(?!kotlin-stdlib|kotlin-reflect|kotlinx-)[^/]+\\.kotlin_module");

    /** The folders of compiled tests in Maven and Gradle, which a node that runs from an IDE has on its class path. */
    private static final Pattern OF_TESTS = Pattern.compile("test(-classes)?(\\.jar)?");

    private static final String BUSINESS = Business.class.getName().replace('.', '/');

    private static final String RULE = "Lkontor/sdk/Rule(\\$\\w+)?;";

    /** Ends the search in class files that form a cycle. */
    private static final int MAX_DEPTH = 20;

    private record Type(boolean isCandidate, List<String> supertypes) {}

    private KotlinBusinesses() {}

    /** Returns the names of a jar's concrete Kotlin businesses. A list that the author has written takes precedence. */
    public static List<String> in(String name, ZipFile jar, Consumer<String> warnings) throws IOException {
        if (OF_TESTS.matcher(name).matches()
                || jar.stream()
                        .noneMatch(entry -> MODULE.matcher(entry.getName()).matches())
                || JarLayout.hasAuthorsList(jar)) {
            return List.of();
        }
        var types = new TreeMap<String, Type>();
        for (var entry :
                jar.stream().filter(one -> one.getName().endsWith(".class")).toList()) {
            try (var in = jar.getInputStream(entry)) {
                var model = ClassFile.of().parse(in.readAllBytes());
                types.put(model.thisClass().asInternalName(), type(model));
                if (isKotlin(model)) {
                    strayRules(model)
                            .forEach(rule -> warnings.accept(Code.RULE_WITHOUT_FIELD + " " + rule
                                    + " is a rule that no business holds in a field, so it never runs unless one refers to it;"
                                    + " write `val name = on(...)` in the class of a business"));
                }
            } catch (IllegalArgumentException unreadable) {
                // The JVM could not load it either.
            }
        }
        return types.entrySet().stream()
                .filter(type -> type.getValue().isCandidate() && isBusiness(type.getKey(), types, 0))
                .map(type -> type.getKey().replace('/', '.'))
                .toList();
    }

    /** Returns the rules at the top level of a file, and those behind a getter or a delegate. */
    private static Stream<String> strayRules(ClassModel model) {
        var owner = model.thisClass().asInternalName().replace('/', '.');
        var fields = model.fields().stream()
                .filter(field -> field.fieldType().stringValue().matches(RULE))
                .map(field -> field.fieldName().stringValue())
                .toList();
        var getters = model.methods().stream()
                .filter(method -> method.code().isPresent()
                        && method.methodType().stringValue().matches("\\(\\)" + RULE))
                .map(method -> method.methodName().stringValue())
                .filter(name -> name.matches("get[A-Z]\\w*"))
                .map(name -> Character.toLowerCase(name.charAt(3)) + name.substring(4))
                .filter(name -> fields.stream().noneMatch(name::equalsIgnoreCase));
        // The fields of a companion object are in its outer class.
        return (owner.endsWith("Kt")
                        ? Stream.concat(fields.stream(), getters)
                        : owner.endsWith("$Companion") ? Stream.<String>empty() : getters)
                .map(name -> owner + "." + name);
    }

    private static boolean isKotlin(ClassModel model) {
        return model.findAttribute(Attributes.runtimeVisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .anyMatch(annotation -> annotation.className().equalsString("Lkotlin/Metadata;"));
    }

    private static Type type(ClassModel model) {
        boolean isLocal = model.findAttribute(Attributes.enclosingMethod()).isPresent();
        return new Type(
                isKotlin(model) && !isLocal && !model.flags().has(AccessFlag.ABSTRACT),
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
