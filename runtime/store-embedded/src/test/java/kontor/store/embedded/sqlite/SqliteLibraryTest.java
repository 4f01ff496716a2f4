package kontor.store.embedded.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kontor.sdk.KontorException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQLite's native library, each time in a JVM of its own: a library is loaded once. */
@Tag("slow")
class SqliteLibraryTest {
    /** Loads the library for a data folder and prints from where, or the refusal. */
    static final class Load {
        private Load() {}

        public static void main(String[] folder) {
            try {
                SqliteLibrary.load(Path.of(folder[0]));
                System.err.println("loaded from " + System.getProperty("org.sqlite.tmpdir"));
            } catch (KontorException e) {
                System.err.println(e.code() + " " + e.getMessage());
            }
        }
    }

    @TempDir
    Path folder;

    private String load(Path data, Path temporary) throws Exception {
        var classPath = System.getProperty("java.class.path");
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var command = List.of(
                java,
                "--enable-native-access=ALL-UNNAMED",
                "-Djava.io.tmpdir=" + temporary,
                "-cp",
                classPath,
                Load.class.getName(),
                data.toString());
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
        return said;
    }

    @Test
    void itIsUnpackedOnceIntoTheDataFolderAndNeedsNoTemporaryFolder() throws Exception {
        var missing = folder.resolve("missing");
        assertThat(load(folder, missing)).contains("loaded from " + folder.resolve("native"));
        var library = unpacked();
        var time = Files.getLastModifiedTime(library);
        assertThat(load(folder, missing)).contains("loaded from " + folder.resolve("native"));
        assertThat(unpacked()).isEqualTo(library);
        assertThat(Files.getLastModifiedTime(library)).isEqualTo(time);
    }

    @Test
    void aLibraryThatAFullDiskHasTruncatedIsUnpackedAgain() throws Exception {
        load(folder, folder.resolve("missing"));
        var library = unpacked();
        Files.write(library, new byte[1000]);
        assertThat(load(folder, folder.resolve("missing"))).contains("loaded from " + folder.resolve("native"));
        assertThat(Files.size(unpacked())).isGreaterThan(1000);
    }

    @Test
    void aLibraryThatAPowerCutHasLeftEmptyIsUnpackedAgain() throws Exception {
        load(folder, folder.resolve("missing"));
        Files.write(unpacked(), new byte[(int) Files.size(unpacked())]);
        assertThat(load(folder, folder.resolve("missing"))).contains("loaded from " + folder.resolve("native"));
    }

    @Test
    void aLibraryThatCannotBeUnpackedIsNotReportedAsADamagedStore() throws Exception {
        var file = Files.createFile(folder.resolve("no-folder"));
        assertThat(load(file, folder.resolve("missing")))
                .contains("KON-3021", "cannot be loaded", "The store is not touched", "org.sqlite.lib.path=FOLDER")
                .doesNotContain("backup");
    }

    private Path unpacked() throws Exception {
        try (var files = Files.walk(folder.resolve("native"))) {
            var all = files.map(Path::toFile).filter(File::isFile).toList();
            assertThat(all).hasSize(1);
            return all.getFirst().toPath();
        }
    }
}
