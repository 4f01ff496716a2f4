package kontor.harness.system;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Programs of the machine that only some benchmarks need. */
public final class Tools {
    private Tools() {}

    /** A program on the {@code PATH}. */
    public static Optional<Path> find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, program).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** A program on the {@code PATH}; else fails with what it is needed for and Debian's name of its package. */
    public static String require(String program, String purpose, String debian) {
        return find(program)
                .orElseThrow(() -> BenchException.missing(program + " is needed " + purpose
                        + ", and is not on the PATH. Install it, for example: apt install " + debian))
                .toString();
    }

    /** Runs Maven on a project; its output goes to a folder. */
    public static void maven(Path pom, Path logs, String... arguments) {
        var maven = require("mvn", "to build " + pom, "maven");
        var command = new ArrayList<>(List.of(maven, "-B", "-q", "-f", pom.toString()));
        command.addAll(List.of(arguments));
        var flags = "-XX:TieredStopAtLevel=1 --sun-misc-unsafe-memory-access=allow "
                + System.getenv().getOrDefault("MAVEN_OPTS", "");
        Child.run("maven", logs, command, Map.of("JAVA_HOME", Child.JAVA_HOME.toString(), "MAVEN_OPTS", flags));
    }
}
