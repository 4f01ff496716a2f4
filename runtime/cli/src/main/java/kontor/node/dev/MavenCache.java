package kontor.node.dev;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import kontor.node.internal.Folders;

/**
 * Maven's local repository. Maven never fetches a version twice, so a new project would be built with the libraries
 * that a project of another build of this version has left there.
 */
public final class MavenCache {
    /** How Maven notes that a file is its copy from a project's own repository, and not from {@code mvn install}. */
    private static final String FROM_A_PROJECT = ">kontor=";

    private final Path folder;

    MavenCache(Path folder) {
        this.folder = folder;
    }

    /** Deletes the copies of Kontor's libraries that differ from this installation's, and returns their folders. */
    public static List<Path> dropOutdated() throws IOException {
        return new MavenCache(ProjectReader.localRepository())
                .dropOtherThan(Installation.find().repository());
    }

    List<Path> dropOtherThan(Path repository) throws IOException {
        var dropped = new ArrayList<Path>();
        try (var files = Files.walk(repository)) {
            for (var file : files.filter(MavenCache::isArtifact).sorted().toList()) {
                var copy = folder.resolve(repository.relativize(file));
                var notes = copy.resolveSibling("_remote.repositories");
                if (Files.isRegularFile(copy)
                        && Files.isRegularFile(notes)
                        && Files.readString(notes, StandardCharsets.ISO_8859_1).contains(FROM_A_PROJECT)
                        && Files.mismatch(file, copy) >= 0) {
                    var version = Objects.requireNonNull(copy.getParent());
                    Folders.delete(version);
                    dropped.add(version);
                }
            }
        }
        return dropped;
    }

    private static boolean isArtifact(Path file) {
        return file.toString().endsWith(".jar") || file.toString().endsWith(".pom");
    }
}
