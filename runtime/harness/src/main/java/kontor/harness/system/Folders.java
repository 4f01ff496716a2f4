package kontor.harness.system;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Work on folders and files that fails with a {@link BenchException}. */
public final class Folders {
    private Folders() {}

    /** Creates a folder with its parents, and returns it. */
    public static Path create(Path folder) {
        try {
            return Files.createDirectories(folder);
        } catch (IOException e) {
            throw BenchException.failed("the folder " + folder + " cannot be created", e);
        }
    }

    /** Writes a file, and returns it. */
    public static Path write(Path file, String text) {
        try {
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw BenchException.failed(file + " cannot be written", e);
        }
    }

    /** The text of a file; empty if it cannot be read. */
    public static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "";
        }
    }

    /** A file, or a folder with everything in it, parents first; empty if it is not there. */
    public static List<Path> tree(Path root) {
        if (!Files.exists(root)) {
            return List.of();
        }
        try (var files = Files.walk(root)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw BenchException.failed(root + " cannot be read", e);
        }
    }

    /** The size of a file, or of all files in a folder. Files may come and go meanwhile. */
    public static long bytes(Path path) {
        var children = path.toFile().listFiles();
        return children == null
                ? path.toFile().length()
                : Stream.of(children).mapToLong(one -> bytes(one.toPath())).sum();
    }

    /** Copies a file, or a folder with everything in it. */
    public static void copy(Path from, Path to) {
        for (var file : tree(from)) {
            var copy = to.resolve(from.relativize(file).toString());
            if (!Files.isDirectory(file)) {
                create(copy.resolve("..").normalize());
                try {
                    Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
                } catch (IOException e) {
                    throw BenchException.failed(file + " cannot be copied to " + copy, e);
                }
            }
        }
    }

    /** Deletes a file, or a folder with everything in it. */
    public static void delete(Path root) {
        for (var file : tree(root).stream().sorted(Comparator.reverseOrder()).toList()) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw BenchException.failed(file + " cannot be deleted", e);
            }
        }
    }
}
