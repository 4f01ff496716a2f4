package kontor.store.embedded.sqlite;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32;
import kontor.files.AtomicFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.sqlite.SQLiteJDBCLoader;
import org.sqlite.util.OSInfo;

/**
 * Loads SQLite's native library, which is inside the driver's jar and must be a file to be loaded. It is unpacked into the data folder,
 * once per version. The driver would unpack it at each start into the temporary folder, which may be full, missing or mounted
 * {@code noexec}; that remains the fallback.
 */
public final class SqliteLibrary {
    private static final String PATH = "org.sqlite.lib.path";
    /** The folder into which the driver itself unpacks the library, and in which it looks for its leftovers. */
    private static final String UNPACKED = "org.sqlite.tmpdir";

    private static boolean loaded;

    private SqliteLibrary() {}

    /** Loads the library from the path that an operator has configured, or else from this data folder. Refused with KON-3021. */
    public static synchronized void load(Path data) {
        if (!loaded) {
            loaded = System.getProperty(PATH) == null && loadFrom(data.resolve("native")) || loadByDriver(data);
        }
    }

    private static boolean loadByDriver(Path data) {
        try {
            return SQLiteJDBCLoader.initialize();
        } catch (Exception e) {
            throw new KontorException(
                    Code.SQLITE_NOT_LOADED,
                    "SQLite's native library cannot be loaded: " + e.getMessage()
                            + ". The store is not touched. The library is"
                            + " unpacked to " + data.resolve("native")
                            + ", else to the temporary folder: one of them must take"
                            + " files and let them be executed (no noexec mount). Or put the library elsewhere and name its"
                            + " folder: KONTOR_JAVA_OPTS=-D" + PATH + "=FOLDER",
                    e);
        }
    }

    private static boolean loadFrom(Path folder) {
        var temporary = System.getProperty(UNPACKED);
        try {
            System.setProperty(PATH, unpack(folder).toString());
            System.setProperty(UNPACKED, folder.toString());
            return SQLiteJDBCLoader.initialize();
        } catch (Exception e) {
            // The temporary folder is tried next. If that fails too, the error names both.
            if (temporary == null) {
                System.clearProperty(UNPACKED);
            } else {
                System.setProperty(UNPACKED, temporary);
            }
            return false;
        } finally {
            // A business's own version of the driver would otherwise load this library.
            System.clearProperty(PATH);
        }
    }

    private static Path unpack(Path folder) throws IOException {
        var name = System.mapLibraryName("sqlitejdbc");
        var resource = "/org/sqlite/native/" + OSInfo.getNativeLibFolderPathForCurrentOS() + "/" + name;
        try (var library = SQLiteJDBCLoader.class.getResourceAsStream(resource)) {
            if (library == null) {
                throw new IOException("the driver has no " + resource);
            }
            var content = library.readAllBytes();
            var checksum = new CRC32();
            checksum.update(content);
            var version = Files.createDirectories(folder.resolve("sqlite-" + Long.toHexString(checksum.getValue())));
            var file = version.resolve(name);
            // The file is not synced, so a power cut can leave it with the right size and other bytes.
            if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
                AtomicFiles.replaceUnsynced(file, part -> Files.write(part, content));
            }
            return version.toAbsolutePath();
        }
    }
}
