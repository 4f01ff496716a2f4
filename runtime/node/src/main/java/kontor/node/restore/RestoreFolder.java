package kontor.node.restore;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import kontor.files.PrivateFiles;
import kontor.node.internal.Folders;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.ContinuousBackup;

/**
 * The data folder that a restore fills. The restore works in a folder inside it, beside which no store is opened, and removes that folder
 * last. So an interrupted restore leaves nothing that a node would start on.
 */
public final class RestoreFolder implements AutoCloseable {
    private static final String LOCK = "lock";
    /** A folder with these alone counts as empty: a file system, the launcher or a refused start has made them. */
    private static final Set<String> HARMLESS = Set.of(LOCK, "lost+found", "cache", "native");

    private final Path data;
    private final Set<String> kept;
    private final FileChannel lock;
    private boolean isComplete;

    /** Refused with KON-3725 unless the folder is missing, empty, or that of an interrupted restore. It may also have the kept names. */
    public RestoreFolder(Path data, Set<String> kept) throws IOException {
        this.data = data;
        this.kept = kept;
        PrivateFiles.make(data);
        requireEmpty();
        this.lock = FileChannel.open(data.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (!tryLock()) {
                throw new KontorException(
                        Code.FOLDER_IN_USE, "the folder " + data + " is in use by a node or by another restore");
            }
            requireEmpty();
            PrivateFiles.make(work());
            PrivateFiles.syncPath(work());
            undo();
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    private boolean tryLock() throws IOException {
        try {
            return lock.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    private void requireEmpty() throws IOException {
        var found = names(data).stream()
                .filter(name -> !HARMLESS.contains(name) && !kept.contains(name) && !name.startsWith("kontor-jars-"))
                .toList();
        if (!found.isEmpty() && !Files.isDirectory(work())) {
            throw new KontorException(
                    Code.RESTORE_FOLDER_NOT_EMPTY,
                    data + " is not empty: it has " + String.join(", ", found.subList(0, Math.min(5, found.size())))
                            + ". A restore replaces nothing; name an empty folder with --data");
        }
    }

    public Path work() {
        return data.resolve(ContinuousBackup.UNFINISHED);
    }

    private Path moved() {
        return work().resolve("moved");
    }

    /** Deletes what an unfinished restore has written, and nothing else. */
    private void undo() throws IOException {
        if (Files.exists(moved())) {
            for (var name : Files.readAllLines(moved())) {
                if (names(data).contains(name)) {
                    Folders.delete(data.resolve(name));
                }
            }
            PrivateFiles.syncName(work());
        }
        for (var name : names(work())) {
            Folders.delete(work().resolve(name));
        }
    }

    /** Moves the files of a closed store up into the data folder. */
    public void complete(Path store) throws IOException {
        var names =
                names(store).stream().filter(name -> !HARMLESS.contains(name)).toList();
        for (var name : names) {
            if (Files.exists(data.resolve(name))) {
                throw new KontorException(
                        Code.RESTORE_FOLDER_NOT_EMPTY,
                        data + " is not empty: it has " + name + "; name an empty folder");
            }
        }
        Files.write(moved(), names);
        PrivateFiles.sync(moved());
        PrivateFiles.syncName(moved());
        for (var name : names) {
            Files.move(store.resolve(name), data.resolve(name));
        }
        PrivateFiles.syncName(work());
        // In one step, so that the list of the moved files never goes before the folder.
        var done = data.resolve(ContinuousBackup.UNFINISHED + ".done");
        Files.move(work(), done);
        isComplete = true;
        PrivateFiles.syncName(done);
        Folders.delete(done);
    }

    private static List<String> names(Path folder) throws IOException {
        try (var files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }

    /** Leaves the folder empty unless the restore is complete. */
    @Override
    public void close() throws IOException {
        try (lock) {
            if (!isComplete) {
                undo();
                Files.delete(work());
                Files.delete(data.resolve(LOCK));
            }
        }
    }
}
