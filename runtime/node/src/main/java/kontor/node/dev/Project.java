package kontor.node.dev;

import java.nio.file.Path;
import java.util.List;

/**
 * A project as its {@code pom.xml} describes it.
 *
 * @param folder the project's root
 * @param poms its {@code pom.xml}, and the parents that are in the file system
 * @param sources the folder of Java sources
 * @param resources the resource folders
 * @param compileClassPath the jars that it is compiled against
 * @param processorPath the jars of annotation processors
 * @param options additional compiler options
 * @param libraries the jars that it needs at run time, in addition to the node's own
 */
record Project(
        Path folder,
        List<Path> poms,
        Path sources,
        List<Resources> resources,
        List<Path> compileClassPath,
        List<Path> processorPath,
        List<String> options,
        List<Path> libraries) {
    /**
     * A folder whose files are copied next to the classes.
     *
     * @param folder the source folder
     * @param target the destination, relative to the classes; empty for the root
     */
    record Resources(Path folder, String target) {}
}
