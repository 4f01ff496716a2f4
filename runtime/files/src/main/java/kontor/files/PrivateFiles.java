package kontor.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/** Makes files and folders that other accounts on the machine cannot access, and makes them durable. */
public final class PrivateFiles {
    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

    private PrivateFiles() {}

    /** Creates the folder if it is missing, accessible to its owner only. An existing folder keeps its permissions. */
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

    /** Returns whether other accounts may list or change the folder's content, as far as the file system reports it. */
    public static boolean isOpenToOthers(Path folder) throws IOException {
        return isPosix(folder) && !OWNER_ONLY.containsAll(Files.getPosixFilePermissions(folder));
    }

    /** Opens a file for writing and truncates it. A new file gets the permissions of {@code like}, which holds the same data. */
    public static FileChannel openEmpty(Path file, Path like) throws IOException {
        var options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING);
        return isPosix(file)
                ? FileChannel.open(
                        file, options, PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(like)))
                : FileChannel.open(file, options);
    }

    /** Makes the content of a file durable. */
    public static void sync(Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        }
    }

    /** Makes a new file's name durable by syncing its folder. Windows neither needs nor supports this. */
    public static void syncName(Path file) throws IOException {
        var parent = file.toAbsolutePath().getParent();
        if (isPosix(file) && parent != null) {
            try (var folder = FileChannel.open(parent, StandardOpenOption.READ)) {
                folder.force(true);
            }
        }
    }

    /** Makes the name of a folder durable, and the names of all folders above it that {@link #make} may have created. */
    public static void syncPath(Path folder) throws IOException {
        try {
            for (var inner = folder.toRealPath(); isOnDeviceOfParent(inner); inner = inner.resolveSibling("")) {
                syncName(inner);
            }
        } catch (AccessDeniedException e) {
            // The node has not made a folder that it cannot read.
        }
    }

    // The file system above a mount point may not support syncing at all.
    private static boolean isOnDeviceOfParent(Path folder) throws IOException {
        var parent = folder.getParent();
        return parent != null
                && folder.getFileSystem().supportedFileAttributeViews().contains("unix")
                && Files.getAttribute(folder, "unix:dev").equals(Files.getAttribute(parent, "unix:dev"));
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
