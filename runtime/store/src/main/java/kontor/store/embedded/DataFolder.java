package kontor.store.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** The folder of a node's data, which other accounts of the machine have no business in. */
public final class DataFolder {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private DataFolder() {}

    /** Makes the folder where it is missing, for its owner only. One that is there keeps its permissions. */
    public static void make(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        if (isPosix(folder)) {
            Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(OWNER_ONLY));
        } else {
            Files.createDirectories(folder);
        }
    }

    /** Whether other accounts may list or change what is in the folder, as far as the file system tells. */
    public static boolean isOpenToOthers(Path folder) throws IOException {
        return isPosix(folder) && !OWNER_ONLY.containsAll(Files.getPosixFilePermissions(folder));
    }

    /** Opens a file empty. A new one gets the permissions of another file with the same data. */
    public static FileChannel openEmpty(Path file, Path like) throws IOException {
        var options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        return isPosix(file)
                ? FileChannel.open(
                        file, options, PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(like)))
                : FileChannel.open(file, options);
    }

    /** Makes a new file's name durable. Windows needs no such call, and has none. */
    public static void syncName(Path file) throws IOException {
        if (isPosix(file)) {
            try (var folder = FileChannel.open(file.toAbsolutePath().getParent(), StandardOpenOption.READ)) {
                folder.force(true);
            }
        }
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
