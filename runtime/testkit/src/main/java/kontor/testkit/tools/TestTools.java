package kontor.testkit.tools;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the programs that integration tests execute. {@code ./kontor setup} links them into one folder of the user's cache, which is
 * searched before the {@code PATH}, so a test also finds them when an IDE starts it.
 */
public final class TestTools {
    private final Map<String, String> variables;

    /** Searches as a process with these environment variables would. */
    public TestTools(Map<String, String> variables) {
        this.variables = variables;
    }

    /** Searches with the environment of this process. */
    public static TestTools installed() {
        return new TestTools(System.getenv());
    }

    /** Returns the path of a program, or fails with the command that installs it. */
    public Path find(String program) {
        return find(program, Stream.empty());
    }

    /** Like {@link #find(String)}, with further files that can serve as the program if it has not been set up. */
    public Path find(String program, Stream<Path> usualPlaces) {
        if (variables.containsKey("TEST_TOOLS_FORBIDDEN")) {
            throw new IllegalStateException("this test needs " + program
                    + ", so it belongs to the integration group: add it to runtime/test-runner/groups.txt");
        }
        var onPath = Stream.of(path().split(File.pathSeparator, -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, program));
        return linked(program)
                .or(() -> Stream.concat(usualPlaces, onPath)
                        .filter(Files::isExecutable)
                        .findFirst())
                .orElseThrow(() -> new IllegalStateException("this test needs " + program + ", which is neither in "
                        + links() + " nor on the PATH; run ./kontor setup"));
    }

    /** Returns a builder for a process of a program, which has the other tools on its {@code PATH}. */
    public ProcessBuilder process(String program, String... arguments) {
        var command = new ArrayList<>(List.of(find(program).toString()));
        command.addAll(List.of(arguments));
        var builder = new ProcessBuilder(command);
        builder.environment().put("PATH", path());
        return builder;
    }

    /** Returns the {@code PATH} for a shell that calls a program by its name, and fails as {@link #find(String)} does. */
    public String pathWith(String program) {
        var _ = find(program);
        return path();
    }

    private String path() {
        return links() + File.pathSeparator + variables.getOrDefault("PATH", "");
    }

    // Returns the link's target, because a server that runs as another user may not reach the link.
    private Optional<Path> linked(String program) {
        var link = links().resolve(program);
        try {
            return Files.isSymbolicLink(link) && Files.isExecutable(link)
                    ? Optional.of(link.resolveSibling(Files.readSymbolicLink(link)))
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path links() {
        var cache = variables.getOrDefault("XDG_CACHE_HOME", "");
        return Path.of(
                cache.isEmpty() ? variables.getOrDefault("HOME", "") + "/.cache" : cache, "kontor/test-tools/bin");
    }
}
