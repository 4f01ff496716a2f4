package kontor.store.place;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import kontor.files.FileLookup;
import kontor.files.PrivateFiles;

/**
 * The top folder of a {@link FolderPlace}, with the files that are being written. Their folder also shows that the place is there: an
 * unmounted or renamed folder looks empty, and must neither be filled again nor say that an item is deleted.
 */
final class FolderRoot {
    private static final String PARTS = ".parts";
    private static final Duration ABANDONED = Duration.ofHours(1);

    private final Path path;
    private final Path parts;
    private final ReadWriteLock folders = new ReentrantReadWriteLock();
    private volatile boolean wasSeen;
    private volatile boolean isPrepared;

    FolderRoot(Path path) {
        this.path = path;
        this.parts = path.resolve(PARTS);
    }

    Path path() {
        return path;
    }

    /** Returns the lock whose writer may delete empty folders. */
    ReadWriteLock folders() {
        return folders;
    }

    /** Throws if the place was there and is gone. */
    void requirePresent() throws IOException {
        boolean isExpected = wasSeen;
        if (FileLookup.exists(parts)) {
            wasSeen = true;
        } else if (isExpected) {
            throw new IOException("the folder is gone or was emptied (to begin a new backup in it, restart the node)");
        }
    }

    /** Creates an empty file that is to become an item. */
    Path newPart(Path file) throws IOException {
        requirePresent();
        if (!isPrepared) {
            PrivateFiles.make(parts);
            PrivateFiles.syncPath(parts);
            deleteAbandoned();
            wasSeen = true;
            isPrepared = true;
        }
        return Files.createTempFile(parts, tag(file), "");
    }

    /** Creates the folders between the top one and an inner one. */
    void makeFolder(Path inner) throws IOException {
        var next = path;
        for (var name : path.relativize(inner)) {
            next = next.resolve(name);
            try {
                if (!Files.isDirectory(next)) {
                    Files.createDirectory(next);
                }
            } catch (FileAlreadyExistsException e) {
                // Another writer was faster.
            }
        }
    }

    /** Deletes the copies of an item that a crash has left, since it may be the key of a person. */
    void deleteParts(Path file) throws IOException {
        try (var left = Files.newDirectoryStream(parts, tag(file) + "*")) {
            for (var part : left) {
                Files.deleteIfExists(part);
                PrivateFiles.syncName(part);
            }
        } catch (NoSuchFileException e) {
            // Nothing was ever written.
        }
    }

    private void deleteAbandoned() throws IOException {
        var limit = Instant.now().minus(ABANDONED).toEpochMilli();
        try (var left = Files.newDirectoryStream(parts)) {
            for (var part : left) {
                if (part.toFile().lastModified() < limit) {
                    Files.deleteIfExists(part);
                }
            }
        }
    }

    private String tag(Path file) {
        return UUID.nameUUIDFromBytes(path.relativize(file).toString().getBytes(StandardCharsets.UTF_8)) + ".";
    }
}
