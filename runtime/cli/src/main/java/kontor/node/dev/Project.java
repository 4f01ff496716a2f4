package kontor.node.dev;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A project as its build file describes it.
 *
 * @param folder the project's root
 * @param buildFiles the files that describe it, such as its {@code pom.xml} and the parents in the file system
 * @param sources the folders of Java sources
 * @param resources the resource folders
 * @param compileClassPath the jars that it is compiled against
 * @param processorPath the jars of annotation processors
 * @param options additional compiler options
 * @param libraries the jars that it needs at run time, in addition to the node's own
 * @param kotlin null if the project has no Kotlin compiler
 */
record Project(
        Path folder,
        List<Path> buildFiles,
        List<Path> sources,
        List<Resources> resources,
        List<Path> compileClassPath,
        List<Path> processorPath,
        List<String> options,
        List<Path> libraries,
        @Nullable KotlinSettings kotlin) {
    /** Returns the folders of Kotlin sources, or the usual one if the build file names none. */
    List<Path> kotlinSources() {
        return kotlin == null ? List.of(folder.resolve(KotlinSettings.SOURCES)) : kotlin.sources();
    }

    /**
     * A folder whose files are copied next to the classes.
     *
     * @param folder the source folder
     * @param target the destination, relative to the classes; empty for the root
     */
    record Resources(Path folder, String target) {}
}
