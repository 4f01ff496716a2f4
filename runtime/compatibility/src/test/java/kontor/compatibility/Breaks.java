package kontor.compatibility;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiHasAccessModifier;
import japicmp.model.JApiParameter;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;

/** Finds the changes of public and protected API after which a program no longer links or no longer compiles. */
final class Breaks {
    /** The packages that the releases up to 0.2.0 have declared internal, in prose. Later ones do so by annotation. */
    private static final Pattern INTERNAL =
            Pattern.compile("kontor\\.(store\\.embedded|store\\.cassandra|node\\.cli|ingress(?!\\.access\\.))\\.[a-z].*"
                    + "|kontor\\.kernel\\.(archive|backend|file|guard|provision|sql)\\..*"
                    + "|kontor\\.store\\.(archive|content|cut|files|packed|place|postgres|spi|sql)\\..*"
                    + "|kontor\\.node\\.(guest|jars|move|restore|whatif)\\..*"
                    + "|kontor\\.connectors\\.sql\\..*");

    private Breaks() {}

    /** Returns a line for each such change. */
    static List<String> between(Libraries older, Libraries newer) {
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(classPath(older));
        options.setNewClassPath(classPath(newer));
        return new JarArchiveComparator(options)
                .compare(archives(older), archives(newer)).stream()
                        .filter(type -> type.getOldClass()
                                .filter(Breaks::isVisible)
                                .filter(old -> !isMarkedInternal(old))
                                .isPresent())
                        .filter(type ->
                                !INTERNAL.matcher(type.getFullyQualifiedName()).matches())
                        .flatMap(type -> of(type).stream())
                        .sorted()
                        .toList();
    }

    // The members of an interface are public even if no other package can name the interface.
    private static boolean isVisible(CtClass type) {
        try {
            var outer = type.getDeclaringClass();
            return (Modifier.isPublic(type.getModifiers()) || Modifier.isProtected(type.getModifiers()))
                    && (outer == null || isVisible(outer));
        } catch (NotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    // The older version decides, so that a later one cannot withdraw a promise.
    private static boolean isMarkedInternal(CtClass type) {
        return Stream.of(type, type.getClassPool().getOrNull(type.getPackageName() + ".package-info"))
                .anyMatch(marked ->
                        marked != null && marked.hasAnnotation("org.jetbrains.annotations.ApiStatus$Internal"));
    }

    private static List<JApiCmpArchive> archives(Libraries libraries) {
        return libraries.jars().stream()
                .map(jar -> new JApiCmpArchive(jar.toFile(), ""))
                .toList();
    }

    // Without this build's own classes, which would stand in for those that a version lacks.
    private static List<String> classPath(Libraries libraries) {
        var others = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath())
                .filter(entry -> !Libraries.places().contains(entry));
        return Stream.concat(libraries.jars().stream(), others)
                .map(Path::toString)
                .toList();
    }

    private static List<String> of(JApiClass type) {
        var name = type.getFullyQualifiedName();
        var lines = new ArrayList<String>();
        add(lines, name, type);
        // A class that is not abstract has compiled, so it inherits the method; japicmp does not look in new
        // superclasses.
        if (type.getNewClass()
                .filter(now -> !Modifier.isAbstract(now.getModifiers()))
                .isPresent()) {
            lines.remove(name + ": " + JApiCompatibilityChangeType.METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE);
        }
        add(lines, name + " extends", type.getSuperclass());
        type.getInterfaces().forEach(one -> add(lines, name + " implements " + one.getFullyQualifiedName(), one));
        visible(type.getFields()).forEach(one -> add(lines, name + "." + one.getName(), one));
        visible(type.getConstructors()).forEach(one -> addWithParameters(lines, "new " + name, one));
        visible(type.getMethods()).forEach(one -> {
            addWithParameters(lines, name + "." + one.getName(), one);
            // japicmp does not see the body of a default that overrides another interface's new default.
            if (one.getNewMethod()
                    .filter(now -> !Modifier.isAbstract(now.getModifiers()))
                    .isPresent()) {
                lines.remove(name + "." + one.getName() + parameters(one) + ": "
                        + JApiCompatibilityChangeType.METHOD_ADDED_TO_INTERFACE);
            }
            add(lines, name + "." + one.getName() + parameters(one) + " returns", one.getReturnType());
        });
        return lines;
    }

    /** Leaves out the members that the older version kept to its package. New ones stay: an abstract one breaks subclasses. */
    private static <M extends JApiHasAccessModifier> Stream<M> visible(List<M> members) {
        return members.stream()
                .filter(member -> member.getAccessModifier()
                        .getOldModifier()
                        .map(access -> access == AccessModifier.PUBLIC || access == AccessModifier.PROTECTED)
                        .orElse(true));
    }

    private static void addWithParameters(List<String> lines, String name, JApiBehavior behavior) {
        add(lines, name + parameters(behavior), behavior);
        behavior.getParameters().forEach(one -> add(lines, name + parameters(behavior), one));
    }

    private static void add(List<String> lines, String name, JApiCompatibility part) {
        part.getCompatibilityChanges().stream()
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                // An implementation keeps its own method, and one from before the method existed needs the default.
                .filter(change -> change.getType() != JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT)
                .forEach(change -> lines.add(name + ": " + change.getType()));
    }

    private static String parameters(JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .map(type -> type.substring(type.lastIndexOf('.') + 1))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
