package kontor.node.jars;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import kontor.node.internal.Folders;

/**
 * A folder for the copies of one loaded release. Its process holds a lock in it, so that the next process can tell the
 * folders of a killed one, and deletes them.
 */
final class CopyFolder implements AutoCloseable {
    private static final String PREFIX = "kontor-jars-";
    private static final String LOCK = "lock";

    /** Closing any channel of a file ends all of the process's locks on it, so a process never probes its own. */
    private static final String OWN = PREFIX + Long.toHexString(System.nanoTime()) + "-";

    private final Path path;
    private final FileChannel lock;
    private int files;

    private CopyFolder(Path path, FileChannel lock) {
        this.path = path;
        this.lock = lock;
    }

    static CopyFolder in(Path parent) throws IOException {
        make(parent);
        deleteAbandoned(parent);
        var path = deletedOnExit(Files.createTempDirectory(parent, OWN).toAbsolutePath());
        // It gets its name only when it is locked.
        var unnamed = path.resolve(LOCK + ".new");
        var folder = new CopyFolder(path, FileChannel.open(unnamed, CREATE_NEW, WRITE));
        try {
            var _ = folder.lock.lock();
            deletedOnExit(Files.move(unnamed, path.resolve(LOCK)));
            return folder;
        } catch (IOException e) {
            folder.close();
            throw e;
        }
    }

    // It may be a new data folder, which other accounts must not read.
    private static void make(Path parent) throws IOException {
        if (Files.isDirectory(parent)) {
            return;
        }
        if (parent.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    parent, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(parent);
        }
    }

    private static void deleteAbandoned(Path parent) throws IOException {
        try (var folders = Files.newDirectoryStream(parent, PREFIX + "*")) {
            for (var folder : folders) {
                if (!folder.getFileName().toString().startsWith(OWN) && isAbandoned(folder)) {
                    delete(folder);
                }
            }
        }
    }

    private static boolean isAbandoned(Path folder) {
        var lock = folder.resolve(LOCK);
        if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
                || !Files.isRegularFile(lock, LinkOption.NOFOLLOW_LINKS)) {
            return false;
        }
        try (var channel = FileChannel.open(lock, WRITE)) {
            return channel.tryLock() != null;
        } catch (IOException | IllegalStateException e) {
            return false;
        }
    }

    /** Returns a path that no file has yet. Some libraries read their version from the name of their jar. */
    Path next(String name) {
        var plain = name.replaceAll("[^\\w.+-]", "_");
        var end = plain.substring(Math.max(0, plain.length() - 200));
        return deletedOnExit(path.resolve(++files + "-" + end + (end.endsWith(".jar") ? "" : ".jar")));
    }

    private static Path deletedOnExit(Path file) {
        file.toFile().deleteOnExit();
        return file;
    }

    @Override
    public void close() {
        try (lock) {
            delete(path);
        } catch (IOException e) {
            // The lock ends with the process.
        }
    }

    private static void delete(Path folder) {
        try {
            Folders.delete(folder);
        } catch (IOException | java.io.UncheckedIOException e) {
            // Another process is deleting it, or the next one will.
        }
    }
}
