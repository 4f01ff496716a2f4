package kontor.compatibility;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.ClassFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiConstructor;
import japicmp.model.JApiField;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtMember;
import javassist.Modifier;

/** Finds the changes of public and protected API after which a program no longer links or no longer compiles. */
final class Breaks {
    private Breaks() {}

    /** Returns a line for each such change. The older version decides what is internal, so that a later one cannot withdraw a promise. */
    static List<String> between(Libraries older, Libraries newer) {
        var options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.setClassPathMode(JarArchiveComparatorOptions.ClassPathMode.TWO_SEPARATE_CLASSPATHS);
        options.setOldClassPath(classPath(older));
        options.setNewClassPath(classPath(newer));
        options.getFilters().getExcludes().add(unrelated(older.surface(), newer.surface()));
        return new JarArchiveComparator(options)
                .compare(archives(older), archives(newer)).stream()
                        .filter(type -> older.surface().types().contains(type.getFullyQualifiedName()))
                        .flatMap(type -> of(type).stream())
                        .sorted()
                        .toList();
    }

    // Most classes are new or not promised, and comparing them would take most of the time.
    private static ClassFilter unrelated(Surface older, Surface newer) {
        var related = older.types().stream()
                .flatMap(type -> Stream.concat(older.withSupertypes(type), newer.withSupertypes(type)))
                .collect(Collectors.toSet());
        return type -> !related.contains(type.getName());
    }

    private static List<JApiCmpArchive> archives(Libraries libraries) {
        return libraries.jars().stream()
                .map(jar -> new JApiCmpArchive(jar.toFile(), ""))
                .toList();
    }

    // Without this build's own classes, which would stand in for those that a version lacks.
    private static List<String> classPath(Libraries libraries) {
        return Stream.concat(libraries.jars().stream(), Libraries.THIRD_PARTY.stream())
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
        promised(type.getFields(), JApiField::getOldFieldOptional)
                .forEach(one -> add(lines, name + "." + one.getName(), one));
        promised(type.getConstructors(), JApiConstructor::getOldConstructor)
                .forEach(one -> addWithParameters(lines, "new " + name, one));
        promised(type.getMethods(), JApiMethod::getOldMethod).forEach(one -> {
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

    /** Leaves out the members that the older version kept to itself. New ones stay: an abstract one breaks subclasses. */
    private static <M> Stream<M> promised(List<M> members, Function<M, Optional<? extends CtMember>> older) {
        return members.stream()
                .filter(member -> older.apply(member).map(Breaks::isPromised).orElse(true));
    }

    private static boolean isPromised(CtMember member) {
        return (Modifier.isPublic(member.getModifiers()) || Modifier.isProtected(member.getModifiers()))
                && !member.hasAnnotation(Surface.INTERNAL);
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
