package kontor.store.embedded;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import kontor.files.PrivateFiles;
import kontor.store.embedded.sqlite.SqliteLibrary;

/** A node's data folder, which other accounts on the machine should not be able to access. */
public final class DataFolder {
    private DataFolder() {}

    /** Creates the folder if it is missing, accessible to its owner only. An existing folder keeps its permissions. */
    public static void make(Path folder) throws IOException {
        PrivateFiles.make(folder);
    }

    /** Returns whether other accounts may list or change the folder's content, as far as the file system reports it. */
    public static boolean isOpenToOthers(Path folder) throws IOException {
        return PrivateFiles.isOpenToOthers(folder);
    }

    /** Opens a file for writing and truncates it. A new file gets the permissions of {@code like}, which holds the same data. */
    public static FileChannel openEmpty(Path file, Path like) throws IOException {
        return PrivateFiles.openEmpty(file, like);
    }

    /** Makes a new file's name durable by syncing its folder. */
    public static void syncName(Path file) throws IOException {
        PrivateFiles.syncName(file);
    }

    /** Loads SQLite's native library from this folder, as a store does when it is opened. Refused with KON-3021. */
    public static void loadSqlite(Path folder) {
        SqliteLibrary.load(folder);
    }
}
