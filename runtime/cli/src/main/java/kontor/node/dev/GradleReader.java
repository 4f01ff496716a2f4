package kontor.node.dev;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import kontor.kernel.model.Json;
import kontor.node.internal.Folders;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * Asks Gradle for a project's folders and jars: its build file is a program, which only Gradle can read. That is needed
 * only when the build changes, so no daemon is kept.
 */
final class GradleReader {
    private static final int MAX_MINUTES = 10;
    private static final int MAX_LINES = 20;

    private GradleReader() {}

    /** Reads the project of a build file. Refused with KON-1952 if Gradle is missing or fails. */
    static Project read(Path build) throws IOException, InterruptedException {
        var work = Files.createTempDirectory("kontor-gradle");
        try {
            var answer = work.resolve("project.json");
            ask(build, work, answer);
            return project(Objects.requireNonNull(build.getParent()), Json.parse(Files.readString(answer)));
        } finally {
            Folders.delete(work);
        }
    }

    private static void ask(Path build, Path work, Path answer) throws IOException, InterruptedException {
        var script = work.resolve("describe.gradle");
        try (var in = GradleReader.class.getResourceAsStream("/kontor/dev/describe.gradle")) {
            Files.copy(Objects.requireNonNull(in), script);
        }
        var log = work.resolve("output");
        var folder = Objects.requireNonNull(build.getParent());
        var command = new ProcessBuilder(
                        gradle(folder),
                        "--no-daemon",
                        "--no-configuration-cache",
                        "--quiet",
                        "--console=plain",
                        "--init-script",
                        script.toString(),
                        "-Pkontor.description=" + answer,
                        "describeForKontor")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        command.environment().put("JAVA_HOME", System.getProperty("java.home"));
        if (exitOf(command, build) != 0 || !Files.exists(answer)) {
            throw refusal(build, "Gradle, of which 9.1 or newer is needed, says:\n" + complaint(log));
        }
    }

    /** Returns the wrapper of the project or of a build around it, or else the command on the PATH. */
    private static String gradle(Path folder) {
        for (var at = folder; at != null; at = at.getParent()) {
            if (Files.isExecutable(at.resolve("gradlew"))) {
                return at.resolve("gradlew").toString();
            }
            if (Files.exists(at.resolve("settings.gradle")) || Files.exists(at.resolve("settings.gradle.kts"))) {
                break;
            }
        }
        return "gradle";
    }

    private static int exitOf(ProcessBuilder command, Path build) throws IOException, InterruptedException {
        Process gradle;
        try {
            gradle = command.start();
        } catch (IOException e) {
            throw refusal(
                    build,
                    "the project has no gradlew, and gradle cannot be started (" + e.getMessage()
                            + "); install Gradle 9.1 or newer, and put it on the PATH");
        }
        try {
            gradle.getOutputStream().close();
            if (!gradle.waitFor(MAX_MINUTES, TimeUnit.MINUTES)) {
                throw refusal(build, "Gradle did not end within " + MAX_MINUTES + " minutes; try `gradle build`");
            }
            return gradle.exitValue();
        } finally {
            gradle.descendants().forEach(ProcessHandle::destroy);
            gradle.destroy();
        }
    }

    // Gradle's advice, after "* Try:", is about options that cannot be given here.
    private static String complaint(Path log) throws IOException {
        return new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                .lines()
                .takeWhile(line -> !line.startsWith("* Try:"))
                .filter(line -> !line.isBlank())
                .limit(MAX_LINES)
                .collect(Collectors.joining("\n"));
    }

    private static KontorException refusal(Path build, String reason) {
        return new KontorException(Code.UNREADABLE_PROJECT, build + " cannot be used: " + reason);
    }

    private static Project project(Path folder, JsonNode described) {
        return new Project(
                folder,
                paths(described.path("builds")),
                paths(described.path("sources")),
                paths(described.path("resources")).stream()
                        .map(resources -> new Project.Resources(resources, ""))
                        .toList(),
                paths(described.path("classPath")),
                paths(described.path("processors")),
                described.path("options").valueStream().map(JsonNode::asText).toList(),
                paths(described.path("libraries")),
                null);
    }

    private static List<Path> paths(JsonNode texts) {
        return texts.valueStream().map(text -> Path.of(text.asText())).toList();
    }
}
