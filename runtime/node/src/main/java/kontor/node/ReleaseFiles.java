package kontor.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import kontor.node.jars.JarCopy;

/**
 * The open jars of a release.
 *
 * @param originals the jars and folders that the release was given as
 * @param deletion deletes the copies, unless other releases use them too
 */
record ReleaseFiles(List<Path> originals, List<JarCopy> copies, ClassSources sources, Runnable deletion) {
    void close() {
        try {
            sources.close();
        } catch (IOException e) {
            // They were only read.
        }
        deletion.run();
    }
}
