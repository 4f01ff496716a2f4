package kontor.node.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.node.Businesses;

/**
 * A compiled state of the sources, in a folder and class loader of its own: what runs is not touched by what is compiled next.
 *
 * @param folder its classes and resources, in a folder that goes with it
 * @param businesses what it holds
 */
record Code(Path folder, Businesses businesses) implements AutoCloseable {
    /** Loads classes with the jars that they need. Refused with KON-1033. */
    static Code load(Path folder, List<Path> jars) {
        return new Code(
                folder,
                Businesses.load(Stream.concat(Stream.of(folder), jars.stream()).toList()));
    }

    @Override
    public void close() {
        businesses.unload();
        try {
            Folders.delete(Objects.requireNonNull(folder.getParent()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
