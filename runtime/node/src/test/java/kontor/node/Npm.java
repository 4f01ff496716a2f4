package kontor.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import kontor.testkit.tools.TestTools;

/** Installs the projects under {@code src/test/js}, with the packages of their lock files. */
public final class Npm {
    private Npm() {}

    public static void install(String project, Path folder) throws IOException, InterruptedException {
        copyFiles(Path.of("src/test/js", project), folder);
        var npm = TestTools.installed()
                .process("npm", "ci", "--prefer-offline", "--ignore-scripts", "--no-audit", "--no-fund")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        var said = new String(npm.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(npm.waitFor()).as(said).isZero();
    }

    /** Copies the files of a folder, without its subfolders. */
    public static void copyFiles(Path from, Path to) throws IOException {
        try (var files = Files.newDirectoryStream(from, Files::isRegularFile)) {
            for (var file : files) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
