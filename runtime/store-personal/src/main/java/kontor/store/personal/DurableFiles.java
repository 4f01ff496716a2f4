package kontor.store.personal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import kontor.files.AtomicFiles;
import kontor.files.PrivateFiles;

/** Writes small files atomically. Their content and names are on disk when a call returns, and only their owner can read them. */
final class DurableFiles {
    private DurableFiles() {}

    /** Creates a file unless it exists. If several processes try, one wins: a hard link is atomic even over NFS. */
    static void create(Path file, byte[] content) throws IOException {
        var part = temporary(file);
        try {
            overwrite(part, content);
            Files.createLink(file, part);
        } catch (FileAlreadyExistsException e) {
            // The existing file wins.
        } finally {
            Files.deleteIfExists(part);
        }
        syncName(file);
    }

    static void replace(Path file, byte[] content) throws IOException {
        PrivateFiles.make(parent(file));
        AtomicFiles.replaceUnsynced(file, part -> overwrite(part, content));
        syncName(file);
    }

    private static Path temporary(Path file) throws IOException {
        PrivateFiles.make(parent(file));
        return Files.createTempFile(parent(file), file.getFileName() + ".", ".part");
    }

    /** Overwrites a file in place, which also wipes any hard link that a crash has left, and deletes it. */
    static void wipe(Path file) throws IOException {
        try {
            overwrite(file, new byte[(int) Files.size(file)]);
            Files.delete(file);
            syncName(file);
        } catch (NoSuchFileException e) {
            // Another node was faster.
        }
    }

    private static void overwrite(Path file, byte[] content) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            var buffer = ByteBuffer.wrap(content);
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
            channel.force(true);
        }
    }

    /** Makes the name of a file durable, and that of its folder, which may be new. */
    static void syncName(Path file) throws IOException {
        PrivateFiles.syncName(file);
        try {
            PrivateFiles.syncName(parent(file));
        } catch (AccessDeniedException e) {
            // The folder above the key folder need not be readable.
        }
    }

    private static Path parent(Path file) {
        return Objects.requireNonNull(file.toAbsolutePath().getParent(), "a file has a folder");
    }
}
