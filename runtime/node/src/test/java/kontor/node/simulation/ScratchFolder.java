package kontor.node.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/** The temporary folder of one seed. */
public record ScratchFolder(Path path) implements AutoCloseable {
    /** A history waits for each of its many writes, and no fault of the disk is simulated: memory serves better where it is mounted. */
    private static final Path MEMORY = Path.of("/dev/shm");

    public static ScratchFolder create() throws IOException {
        return new ScratchFolder(
                Files.isWritable(MEMORY)
                        ? Files.createTempDirectory(MEMORY, "kontor")
                        : Files.createTempDirectory("kontor"));
    }

    @Override
    public void close() throws IOException {
        try (var files = Files.walk(path)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
