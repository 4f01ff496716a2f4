package kontor.node.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;

/** Copies and deletes folders recursively. */
public final class Folders {
    private Folders() {}

    /** Copies all files of a folder into another, overwriting existing ones. Does nothing if the source is missing. */
    public static void copy(Path from, Path to) throws IOException {
        if (!Files.isDirectory(from)) {
            return;
        }
        // Otherwise a symbolic link to a folder would be treated as a single file.
        var real = from.toRealPath();
        try (var files = Files.walk(real)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var copy = to.resolve(real.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    public static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        try (var files = Files.walk(folder)) {
            for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
