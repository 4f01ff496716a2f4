package kontor.node.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The tools that build a business's project. */
public enum BuildTool {
    MAVEN("mvn", ".mvn/repository"),
    GRADLE("gradle", "gradle/repository");

    private static final String POM = "pom.xml";
    private static final List<String> BUILD_FILES = List.of(POM, "build.gradle", "build.gradle.kts");

    private final String command;
    private final String repository;

    BuildTool(String command, String repository) {
        this.command = command;
        this.repository = repository;
    }

    public String command() {
        return command;
    }

    /** The folder of a new project that holds Kontor's libraries. */
    String repository() {
        return repository;
    }

    /** Returns the build files that a folder may have, the preferred one first. */
    static Stream<Path> buildFiles(Path folder) {
        return BUILD_FILES.stream().map(folder::resolve);
    }

    /** Returns a folder's build file. Refused with KON-1952 if there is none. */
    static Path buildFile(Path folder) {
        return buildFiles(folder)
                .filter(Files::isReadable)
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        Code.UNREADABLE_PROJECT,
                        "there is no pom.xml in " + folder
                                + ", and no build.gradle; `kontor new NAME` writes a project"));
    }

    /** Reads the project of a build file. Refused with KON-1952. */
    static Project read(Path buildFile) throws IOException, InterruptedException {
        return buildFile.endsWith(POM)
                ? ProjectReader.read(
                        Objects.requireNonNull(buildFile.toAbsolutePath().getParent()))
                : GradleReader.read(buildFile.toAbsolutePath());
    }
}
