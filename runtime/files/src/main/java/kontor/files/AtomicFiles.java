package kontor.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;

/** Replaces files so that a reader, and a start after a crash, finds the old content or all of the new. */
public final class AtomicFiles {
    private AtomicFiles() {}

    /** Fills the temporary file, which exists and is empty. */
    @FunctionalInterface
    public interface Content<E extends Exception> {
        void writeTo(Path part) throws IOException, E;
    }

    /** Replaces or creates a file that only its owner can read. Its content and its name are durable when this returns. */
    public static <E extends Exception> void replace(Path file, Content<E> content) throws IOException, E {
        AtomicFiles.<E>replaceUnsynced(file, part -> {
            content.writeTo(part);
            PrivateFiles.sync(part);
        });
        PrivateFiles.syncName(file);
    }

    /** Like {@link #replace}, for a caller that syncs by itself, or checks the file: a power cut may leave it with other bytes. */
    public static <E extends Exception> void replaceUnsynced(Path file, Content<E> content) throws IOException, E {
        var folder = Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file has a folder");
        var part = Files.createTempFile(folder, file.getFileName() + ".", ".part");
        try {
            content.writeTo(part);
            rename(part, file);
        } finally {
            // On a full disk, each attempt would otherwise leave another partial file.
            Files.deleteIfExists(part);
        }
    }

    /** Puts a file that the caller has prepared on the same file system in the place of another. */
    public static void rename(Path part, Path file) throws IOException {
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
