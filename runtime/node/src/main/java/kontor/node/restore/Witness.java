package kontor.node.restore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import kontor.files.AtomicFiles;
import kontor.files.PrivateFiles;
import kontor.kernel.message.Wire;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code timeline} in the data folder, which each start replaces. Its content shows that a store has gone back
 * in time. Its identity in the file system shows that the folder is a copy, because no program that copies keeps it.
 */
final class Witness {
    private static final Logger LOG = LoggerFactory.getLogger(Witness.class);

    private final Path file;
    private final Path next;

    Witness(Path folder) {
        this.file = folder.resolve("timeline");
        this.next = folder.resolve("timeline.new");
    }

    /** Returns the last start in this folder, or null if none is known. */
    @Nullable
    Start read() {
        try {
            return Wire.read(Files.readAllBytes(file), Start.class);
        } catch (IOException | IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns the file's identity; empty if there is no file. */
    String identity() {
        try {
            return identity(file);
        } catch (IOException e) {
            return "";
        }
    }

    // Without the device, whose number can change with each mount.
    private static String identity(Path path) throws IOException {
        var inode = path.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(path, "unix:ino")
                : "";
        return inode + "@"
                + Files.readAttributes(path, BasicFileAttributes.class).creationTime();
    }

    /** Writes the next file beside the current one, and returns its identity; empty if the folder cannot be written. */
    String prepare(Start start) {
        try {
            Files.deleteIfExists(next);
            Files.write(next, Wire.write(start, Start.class), StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
            return identity(next);
        } catch (IOException e) {
            LOG.debug("{} cannot be written; a node of a cluster needs no data folder", next, e);
            return "";
        }
    }

    /** Replaces the current file with the prepared one, once the store knows it. */
    void commit() {
        try {
            AtomicFiles.rename(next, file);
            PrivateFiles.syncName(file);
        } catch (IOException e) {
            LOG.debug("{} stays as it is", file, e);
        }
    }
}
