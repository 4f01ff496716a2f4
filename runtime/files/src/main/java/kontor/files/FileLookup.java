package kontor.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/** Looks for files whose absence has consequences. {@link Files#exists} and its relatives also answer false when they cannot tell. */
public final class FileLookup {
    private FileLookup() {}

    /** Returns false only if the file system says that there is no such file. */
    public static boolean exists(Path file) throws IOException {
        try {
            Files.readAttributes(file, BasicFileAttributes.class);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        }
    }
}
