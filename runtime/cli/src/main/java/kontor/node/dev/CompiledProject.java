package kontor.node.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.node.Businesses;
import kontor.node.internal.Folders;

/**
 * One compilation of a project. It has its own folder and class loader, so the next compilation does not affect running
 * code.
 *
 * @param folder the classes and resources, which are deleted on close
 * @param businesses the businesses loaded from them
 */
record CompiledProject(Path folder, Businesses businesses) implements AutoCloseable {
    /** Loads the classes together with the jars that they need. Refused with KON-1033. */
    static CompiledProject load(Path folder, List<Path> jars) {
        return new CompiledProject(
                folder,
                Businesses.load(Stream.concat(Stream.of(folder), jars.stream()).toList()));
    }

    @Override
    public void close() {
        businesses.unload();
        retire();
    }

    /** Deletes the folder, but leaves the classes loaded for the steps and resources that still use them. */
    void retire() {
        try {
            Folders.delete(Objects.requireNonNull(folder.getParent()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
