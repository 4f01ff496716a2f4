package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kontor.node.docs.LocalRepository;

/** The local repository from which Maven has built this checkout. */
final class MavenRepository {
    private static final Path FOLDER = LocalRepository.machines();

    private MavenRepository() {}

    /** Returns the file of {@code GROUP:ARTIFACT:VERSION[:jar:CLASSIFIER]}. Maven fetches a version that the build no longer uses. */
    static Path jar(String coordinates) throws IOException, InterruptedException {
        var parts = List.of(coordinates.split(":", -1));
        var name = parts.get(1) + "-" + parts.get(2) + (parts.size() > 4 ? "-" + parts.get(4) : "") + ".jar";
        var jar = FOLDER.resolve(parts.get(0).replace('.', '/'), parts.get(1), parts.get(2), name);
        if (!Files.exists(jar)) {
            var output = fetch(coordinates);
            assertThat(jar)
                    .as("Maven was asked for %s, and printed:%n%s", coordinates, output)
                    .exists();
        }
        return jar;
    }

    private static String fetch(String coordinates) throws IOException, InterruptedException {
        var builder = new ProcessBuilder(
                        "mvn",
                        "-q",
                        "-B",
                        "-N",
                        "dependency:get",
                        "-Dtransitive=false",
                        "-Dartifact=" + coordinates,
                        "-Dmaven.repo.local=" + FOLDER)
                .directory(NodeProcess.ROOT.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var maven = builder.start();
        var output = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        maven.waitFor();
        return output;
    }
}
