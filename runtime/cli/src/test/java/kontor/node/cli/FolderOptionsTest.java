package kontor.node.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class FolderOptionsTest {
    @Test
    void theExamplesAreLoadedOnlyIfNoOtherBusinessIsNamed(@TempDir Path folder) throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.businesses = [shop.jar]");

        assertThat(jarsWith("--data=" + folder)).containsExactly("example.jar");
        assertThat(jarsWith("--conf=" + conf)).containsExactly("shop.jar");
        assertThat(jarsWith("--business=clinic.jar")).containsExactly("clinic.jar");
    }

    private static Stream<String> jarsWith(String option) {
        var options = CommandLine.populateCommand(new FolderOptions(), "--fallback-business", "example.jar", option);
        return options.config().businesses().stream().map(jar -> String.valueOf(jar.getFileName()));
    }
}
