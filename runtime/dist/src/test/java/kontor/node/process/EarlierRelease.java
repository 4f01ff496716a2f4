package kontor.node.process;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An installation of a release that people upgrade from: the one that a property names, or one built from git. */
record EarlierRelease(String version, Path installation) {
    // Its launcher builds the installation before it executes a command.
    private static final String BUILD = "git -C \"$1\" archive -o \"$PWD/sources.tar\" \"$2\""
            + " && tar xf sources.tar && KONTOR_BUILD= ./kontor --version";

    /** Fails with the remedy if there is none. */
    static EarlierRelease get(String commit, String version) throws IOException, InterruptedException {
        var property = "kontor.earlier." + commit;
        var given = System.getProperty(property);
        var sources = NodeProcess.ROOT.resolve("target/release-" + commit);
        var release = new EarlierRelease(
                version, given == null ? sources.resolve("runtime/dist/target/kontor-" + version) : Path.of(given));
        var output = given == null && !Files.exists(release.jar()) ? build(commit, sources) : "";
        if (!Files.exists(release.jar())) {
            throw new IllegalStateException("the release " + commit + " has no " + release.jar()
                    + ". It is built from the history of git, which a shallow clone lacks (git fetch --unshallow);"
                    + " or name an installation of it with -D" + property + "=FOLDER\n" + output);
        }
        return release;
    }

    private static String build(String commit, Path sources) throws IOException, InterruptedException {
        var log = Files.createDirectories(sources).resolve("build.log");
        var builder = new ProcessBuilder("sh", "-c", BUILD, "sh", NodeProcess.ROOT.toString(), commit)
                .directory(sources.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("KONTOR_JAVA_HOME", System.getProperty("java.home"));
        builder.start().waitFor();
        return Files.readString(log);
    }

    Path jar() {
        return installation.resolve("lib/kontor-node.jar");
    }

    /** Compiles a business, with the package {@code words} next to it, as its author did with this release. */
    Path business(Path folder, String name, Path source) throws IOException {
        var classes = Files.createDirectories(folder.resolve(name));
        var libraries = Stream.of(library("vocabulary"), library("sdk"), jar())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        var arguments = new ArrayList<>(List.of("-parameters", "-proc:full", "-d", classes.toString()));
        arguments.addAll(List.of("-cp", libraries, source.toString()));
        try (var words = Files.list(source.resolveSibling("words"))) {
            words.map(Path::toString).forEach(arguments::add);
        }
        run("javac", arguments);
        var services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("kontor.sdk.Business"), name);
        var jar = folder.resolve(name + ".jar");
        run("jar", List.of("cf", jar.toString(), "-C", classes.toString(), "."));
        return jar;
    }

    private Path library(String name) {
        return installation.resolve("repository/kontor/kontor-%1$s/%2$s/kontor-%1$s-%2$s.jar".formatted(name, version));
    }

    private static void run(String tool, List<String> arguments) {
        var said = new StringWriter();
        var out = new PrintWriter(said);
        if (ToolProvider.findFirst(tool).orElseThrow().run(out, out, arguments.toArray(String[]::new)) != 0) {
            throw new IllegalStateException(tool + " has failed: " + said);
        }
    }
}
