package kontor.store.embedded.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.UUID;
import kontor.files.FileLookup;
import kontor.files.PrivateFiles;

/** The folder {@code spool} in a data folder: the backup's waiting changes, its unfinished base, and three small files. */
record SpoolFolder(Path path) {
    static final String PART = ".part";

    static SpoolFolder in(Path data) {
        return new SpoolFolder(data.resolve("spool"));
    }

    /** Creates the folder and its identity, and deletes the unfinished files of the last session. */
    void prepare() throws IOException {
        PrivateFiles.make(path);
        for (var part : files(PART)) {
            Files.deleteIfExists(part);
        }
        if (!FileLookup.exists(identityFile())) {
            writeDurably(identityFile(), UUID.randomUUID().toString());
        }
    }

    List<Path> files(String suffix) throws IOException {
        try (var files = Files.list(path)) {
            return files.filter(file -> file.toString().endsWith(suffix)).toList();
        }
    }

    /** Tells this folder from its copies, which have the file's content but not its identity in the file system. */
    String identity() throws IOException {
        var file = identityFile();
        var inode = file.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(file, "unix:ino")
                : "";
        return Files.readString(file) + "/" + inode + "@"
                + Files.readAttributes(file, BasicFileAttributes.class).creationTime();
    }

    private Path identityFile() {
        return path.resolve("identity");
    }

    /** The file that exists from a restore until the store has begun its timeline. */
    Path restored() {
        return path.resolve("restored");
    }

    void declareRestore() throws IOException {
        PrivateFiles.make(path);
        writeDurably(restored(), "");
        PrivateFiles.syncName(path);
    }

    void withdrawRestore() throws IOException {
        if (Files.deleteIfExists(restored())) {
            PrivateFiles.syncName(restored());
        }
    }

    /** The file in which a node leaves the backup's current failure for {@code doctor}. */
    Path trouble() {
        return path.resolve("trouble");
    }

    private static void writeDurably(Path file, String text) throws IOException {
        Files.writeString(file, text);
        PrivateFiles.sync(file);
        PrivateFiles.syncName(file);
    }
}
