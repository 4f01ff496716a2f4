package kontor.node.move;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.regex.Pattern;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The embedded databases of {@code api.sql}, in the data folders of a source and a target. */
public record SqlFiles(Path source, Path target) {
    private static final String FOLDER = "sql";
    private static final String SUFFIX = ".db";
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]{0,63}");

    /** Whether an embedded database may have this name. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Returns the folder of these databases in a data folder. */
    public static Path folderIn(Path data) {
        return data.resolve(FOLDER);
    }

    /** Returns the file of a database in a folder of databases. */
    public static Path fileOf(Path folder, String name) {
        return folder.resolve(name + SUFFIX);
    }

    /** Returns the sorted names of the databases in a folder of databases, which need not exist. Refused with KON-3005. */
    public static List<String> namesIn(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (var all = Files.list(folder)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(SUFFIX))
                    .map(name -> name.substring(0, name.length() - SUFFIX.length()))
                    .filter(SqlFiles::isName)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new KontorException(Code.FOLDER_UNUSABLE, folder + " cannot be read: " + e + "; check its owner", e);
        }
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
        return namesIn(folderIn(source));
    }
}
