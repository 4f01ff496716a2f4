package kontor.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import kontor.node.docs.LocalRepository;

/** The local repository from which Maven has built this checkout. */
final class MavenRepository {
    private static final Path FOLDER = LocalRepository.machines();

    // The parent gives the version of the plugin.
    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <parent>
                <groupId>kontor</groupId><artifactId>kontor-parent</artifactId><version>%s</version>
                <relativePath>../../pom.xml</relativePath>
              </parent>
              <artifactId>earlier-libraries</artifactId>
              <packaging>pom</packaging>
              <dependencies>%s</dependencies>
            </project>""";

    private static final String DEPENDENCY = """
            <dependency>
              <groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version><classifier>%s</classifier>
              <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
            </dependency>""";

    private record Artifact(String group, String name, String version, String classifier) {
        static Artifact of(String coordinates) {
            var parts = List.of(coordinates.split(":", -1));
            return new Artifact(parts.get(0), parts.get(1), parts.get(2), parts.size() > 4 ? parts.get(4) : "");
        }

        Path jar() {
            var file = name + "-" + version + (classifier.isEmpty() ? "" : "-" + classifier) + ".jar";
            return FOLDER.resolve(group.replace('.', '/'), name, version, file);
        }
    }

    private MavenRepository() {}

    /** Returns the file of each {@code GROUP:ARTIFACT:VERSION[:jar:CLASSIFIER]}. Maven fetches the versions that the build no longer uses. */
    static List<Path> jars(List<String> coordinates) throws IOException, InterruptedException {
        var artifacts = coordinates.stream().map(Artifact::of).toList();
        var missing = artifacts.stream().filter(one -> !Files.exists(one.jar())).toList();
        if (!missing.isEmpty()) {
            var output = fetch(missing);
            assertThat(missing)
                    .as("Maven printed:%n%s", output)
                    .allSatisfy(one -> assertThat(one.jar()).exists());
        }
        return artifacts.stream().map(Artifact::jar).toList();
    }

    // All at once, because a fresh machine lacks about a hundred, and each start of Maven takes seconds.
    private static String fetch(List<Artifact> artifacts) throws IOException, InterruptedException {
        var dependencies = artifacts.stream()
                .map(one -> DEPENDENCY.formatted(one.group(), one.name(), one.version(), one.classifier()))
                .collect(Collectors.joining());
        var folder =
                Files.createTempDirectory(Files.createDirectories(NodeProcess.ROOT.resolve("target")), "libraries");
        Files.writeString(folder.resolve("pom.xml"), POM.formatted(System.getProperty("kontor.version"), dependencies));
        var builder = new ProcessBuilder("mvn", "-q", "-B", "dependency:resolve", "-Dmaven.repo.local=" + FOLDER)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        var maven = builder.start();
        var output = new String(maven.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        maven.waitFor();
        return output;
    }
}
