package kontor.node.move;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.files.PrivateFiles;

/** The embedded databases of {@code api.sql}, in the data folders of a source and a target. */
public record SqlFiles(Path source, Path target) {
    private static final String FOLDER = "sql";

    /** Returns the folder of these databases in a data folder. */
    public static Path folderIn(Path data) {
        return data.resolve(FOLDER);
    }

    private List<Path> files() throws IOException {
        var folder = source.resolve(FOLDER);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var all = Files.list(folder)) {
            return all.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private Path copyOf(Path file) {
        return target.resolve(FOLDER).resolve(source.resolve(FOLDER).relativize(file));
    }

    /** Refuses (KON-3752) to overwrite another database. */
    void requireRoom() throws IOException {
        for (var file : files()) {
            if (Files.exists(copyOf(file)) && Files.mismatch(file, copyOf(file)) >= 0) {
                throw new KontorException(
                        Code.TARGET_NOT_EMPTY,
                        copyOf(file) + " exists, and would be replaced by " + file + "; delete it, or give the target"
                                + " another data folder");
            }
        }
    }

    /** Copies the databases with their logs, durably, and returns their names. */
    List<String> copy() throws IOException {
        for (var file : files()) {
            var copy = copyOf(file);
            PrivateFiles.make(target);
            Files.createDirectories(target.resolve(FOLDER));
            if (!Files.exists(copy) || !Files.isSameFile(file, copy)) {
                Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                PrivateFiles.sync(copy);
                PrivateFiles.syncName(copy);
                PrivateFiles.syncPath(target.resolve(FOLDER));
            }
        }
        return files().stream()
                .map(file -> String.valueOf(file.getFileName()))
                .filter(name -> name.endsWith(".db"))
                .map(name -> name.substring(0, name.length() - ".db".length()))
                .toList();
    }
}
