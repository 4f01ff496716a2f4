package kontor.node.jars;

import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records that a jar constructs with its arguments in another order than the loaded version expects. This needs no copy of the
 * vocabulary in the jar, because the annotation processor has listed the components that the compiler saw.
 */
final class ReorderedRecords {
    private ReorderedRecords() {}

    /** Returns their internal names. {@code loadedFrom} gives the jar that a class file is taken from. */
    static List<String> in(OpenJar jar, Function<String, @Nullable OpenJar> loadedFrom) throws IOException {
        return JarLayout.usedRecords(jar.file()).entrySet().stream()
                .filter(used -> loadedFrom.apply(used.getKey() + ".class") instanceof OpenJar source
                        && source.find(used.getKey())
                                .filter(loaded -> hasMoved(used.getValue(), loaded.componentNames()))
                                .isPresent())
                .map(used -> used.getKey())
                .filter(type -> constructs(jar, type))
                .sorted()
                .toList();
    }

    // A component that was only renamed gets the right value, and a constructor of another length is not called by
    // mistake.
    private static boolean hasMoved(List<String> compiled, List<String> loaded) {
        return compiled.size() == loaded.size()
                && IntStream.range(0, compiled.size())
                        .anyMatch(i -> !compiled.get(i).equals(loaded.get(i)) && loaded.contains(compiled.get(i)));
    }

    private static boolean constructs(OpenJar jar, String type) {
        return jar.file()
                .versionedStream()
                .map(JarEntry::getName)
                .filter(name -> name.endsWith(".class"))
                .flatMap(name -> jar.find(name.substring(0, name.lastIndexOf('.'))).stream())
                .anyMatch(code -> code.constructs(type));
    }
}
