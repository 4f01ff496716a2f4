package kontor.node.process;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;

/**
 * A release that people upgrade from.
 *
 * @param jar starts its node
 * @param libraries the class path on which its authors compile
 */
record EarlierRelease(Path jar, List<Path> libraries) {
    // Its launcher builds the installation before it executes a command.
    // Its stripe-java is not an approved release, and the approved one lacks setHttpClient.
    private static final String BUILD = """
            set -e
            git -C "$1" archive -o "$PWD/sources.tar" "$2"
            tar xf sources.tar
            stripe=$(grep -o '<stripe.version>[^<]*' "$1/pom.xml")
            sed -i.old "s|<stripe.version>[^<]*|$stripe|" pom.xml
            sed -i.old '/\\.setHttpClient(/d' runtime/connectors/src/main/java/kontor/connectors/stripe/StripeConnector.java
            KONTOR_BUILD= ./kontor --version
            """;

    /**
     * Returns a release from its jars in {@code runtime/compatibility/released}, with the versions of other libraries that it was released
     * with, except stripe-java. That needs neither a build nor the history of git.
     */
    static EarlierRelease stored(String commit, Path scratch) throws IOException, InterruptedException {
        var released =
                NodeProcess.ROOT.resolve("runtime/compatibility/released").resolve(commit);
        var jars = new ArrayList<>(List.of(released.resolve("node.jar")));
        try (var own = Files.list(released.resolve("libraries"))) {
            own.sorted().forEach(jars::add);
        }
        jars.addAll(MavenRepository.jars(Files.readAllLines(released.resolve("dependencies.txt"))));
        var libraries = new ArrayList<>(List.of(released.resolve("vocabulary.jar")));
        libraries.addAll(jars);
        return new EarlierRelease(launcher(jars, scratch.resolve(commit + ".jar")), libraries);
    }

    /** Writes a jar that has only the manifest of the first of these, and all of them as its class path. */
    private static Path launcher(List<Path> jars, Path file) throws IOException {
        try (var node = new JarFile(jars.getFirst().toFile())) {
            var manifest = node.getManifest();
            var classPath = jars.stream().map(one -> one.toUri().toString()).collect(Collectors.joining(" "));
            manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
            new JarOutputStream(Files.newOutputStream(file), manifest).close();
        }
        return file;
    }

    /** Returns the installation that a property names, or builds one from git. It serves the releases of which only classes are stored. */
    static EarlierRelease installed(String commit, String version) throws IOException, InterruptedException {
        var property = "kontor.earlier." + commit;
        var given = System.getProperty(property);
        var sources = NodeProcess.ROOT.resolve("target/release-" + commit);
        var home = given == null ? sources.resolve("runtime/dist/target/kontor-" + version) : Path.of(given);
        var jar = home.resolve("lib/kontor-node.jar");
        var output = given == null && !Files.exists(jar) ? build(commit, sources) : "";
        if (!Files.exists(jar)) {
            throw new IllegalStateException("the release " + commit + " has no " + jar
                    + ". It is built from the history of git, which a shallow clone lacks (git fetch --unshallow);"
                    + " or name an installation of it with -D" + property + "=FOLDER\n" + output);
        }
        return new EarlierRelease(
                jar, List.of(library(home, "vocabulary", version), library(home, "sdk", version), jar));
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

    /** Compiles a business, with the package {@code words} next to it, as its author did with this release. */
    Path business(Path folder, String name, Path source) throws IOException {
        var classes = Files.createDirectories(folder.resolve(name));
        var classPath = libraries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
        var arguments = new ArrayList<>(List.of("-parameters", "-proc:full", "-d", classes.toString()));
        arguments.addAll(List.of("-cp", classPath, source.toString()));
        try (var words = Files.list(source.resolveSibling("words"))) {
            words.map(Path::toString).forEach(arguments::add);
        }
        run("javac", arguments);
        var services = Files.createDirectories(classes.resolve("META-INF/services"));
        Files.writeString(services.resolve("kontor.sdk.Business"), name);
        var packed = folder.resolve(name + ".jar");
        run("jar", List.of("cf", packed.toString(), "-C", classes.toString(), "."));
        return packed;
    }

    private static Path library(Path installation, String name, String version) {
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
