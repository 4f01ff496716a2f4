package kontor.store.embedded.maintenance;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Allows one node per folder. It is the operating system's lock on a file, which is released however the process ends. On a single node
 * it replaces the cluster's fencing.
 */
public final class FolderLock implements AutoCloseable {
    private static final int MAX_PID_BYTES = 32;
    private final FileChannel channel;

    private FolderLock(FileChannel channel) {
        this.channel = channel;
    }

    /** Locks the folder. Refused with KON-3001 when another process holds the lock. */
    public static FolderLock take(Path folder) {
        var file = folder.resolve("lock");
        try {
            PrivateFiles.make(folder);
            var channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
            if (tryLock(channel) == null) {
                var owner = owner(channel);
                channel.close();
                throw new KontorException(
                        Code.FOLDER_IN_USE,
                        "the folder " + folder.toAbsolutePath() + " is in use by another node (process " + owner
                                + "); stop that node, or give this one another folder (KONTOR_DATA)");
            }
            writeOwner(channel);
            return new FolderLock(channel);
        } catch (IOException e) {
            throw new KontorException(
                    Code.FOLDER_UNUSABLE,
                    "the folder " + folder.toAbsolutePath() + " cannot be used: " + e.getMessage()
                            + "; the node needs to read and write there",
                    e);
        }
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    private static void writeOwner(FileChannel channel) throws IOException {
        var pid = Long.toString(ProcessHandle.current().pid());
        try {
            channel.truncate(0);
            channel.write(ByteBuffer.wrap(pid.getBytes(StandardCharsets.US_ASCII)), 0);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static String owner(FileChannel channel) throws IOException {
        var buffer = ByteBuffer.allocate(MAX_PID_BYTES);
        int length = channel.read(buffer, 0);
        return length <= 0 ? "unknown" : new String(buffer.array(), 0, length, StandardCharsets.US_ASCII).strip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
