package kontor.node.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * A local Maven repository without Kontor's artifacts. Public artifacts come from the machine's own repository, so that
 * nothing is downloaded again.
 */
public final class LocalRepository implements AutoCloseable {
    private static final String GROUP = "kontor";

    private final Path folder;

    private LocalRepository(Path folder) {
        this.folder = folder;
    }

    static LocalRepository make(Path folder) throws IOException {
        Files.createDirectories(folder);
        link(machines(), folder);
        return new LocalRepository(folder);
    }

    Path folder() {
        return folder;
    }

    /** Removes the links, so that deleting the folder does not follow them. */
    @Override
    public void close() throws IOException {
        try (Stream<Path> groups = Files.list(folder)) {
            for (var link : groups.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    /** The repository of the current build, as reported by Surefire and Failsafe. */
    public static Path machines() {
        var told = System.getProperty("localRepository");
        return told == null ? Path.of(System.getProperty("user.home"), ".m2", "repository") : Path.of(told);
    }

    private static void link(Path from, Path to) throws IOException {
        try (Stream<Path> groups = Files.list(from)) {
            for (var group : groups.filter(Files::isDirectory).toList()) {
                var name = group.getFileName().toString();
                if (!name.equals(GROUP)) {
                    Files.createSymbolicLink(to.resolve(name), group);
                }
            }
        }
    }
}
