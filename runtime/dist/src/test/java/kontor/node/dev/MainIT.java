package kontor.node.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import kontor.node.Patience;
import kontor.node.internal.Folders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The {@code main} of a new project, started as an IDE does it: on the project's class path, in the project's folder. */
class MainIT {
    @RegisterExtension
    static final Built BUILT = new Built();

    @TempDir
    Path folder;

    @Test
    void mainRunsTheBusinessInItsOwnProcess() throws Exception {
        Template.write(folder, "bikes");
        var classPath = classPath(compiled());
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        classPath,
                        "bikes.Main",
                        "--port",
                        "0")
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("KONTOR_"));
        var process = builder.start();
        try (var said = process.inputReader()) {
            assertThat(said.lines().anyMatch(line -> line.startsWith("Kontor runs at http")))
                    .as("the node starts")
                    .isTrue();
            process.destroy();
            assertThat(process.waitFor(Patience.LONG)).isTrue();
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(folder.resolve("data")).isDirectory();
    }

    private Path compiled() throws IOException {
        var classes = Files.createDirectories(folder.resolve("target/classes"));
        var project = ProjectReader.read(folder);
        try (var compiler = new SourceCompiler(project)) {
            assertThat(compiler.compile(classes)).isEmpty();
        }
        Folders.copy(folder.resolve("src/main/resources"), classes);
        var main = folder.resolve("src/test/java/bikes/Main.java").toString();
        var compiled = ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, "-proc:none", "-cp", classPath(classes), "-d", classes.toString(), main);
        assertThat(compiled).isZero();
        return classes;
    }

    private static String classPath(Path classes) throws IOException {
        try (Stream<Path> files = Files.walk(Built.folder().resolve("repository"))) {
            var jars = files.filter(file -> file.toString().endsWith(".jar"))
                    .filter(file -> List.of("kontor-sdk", "kontor-kernel", "kontor-testkit")
                            .contains(file.getParent().getParent().getFileName().toString()))
                    .filter(file -> !file.toString().endsWith("-sources.jar"));
            return Stream.concat(Stream.of(classes), jars)
                    .map(Path::toString)
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }
}
