package kontor.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.ZipFile;

/** Kontor's jars in one version. */
record Libraries(List<Path> jars, Surface surface) {
    private static final Path RELEASED = Path.of("released");

    /** The entries of the class path that have no classes of Kontor. */
    static final List<Path> THIRD_PARTY =
            classPath().filter(entry -> !holds(entry, "kontor")).toList();

    static Libraries of(List<Path> jars) throws IOException {
        return new Libraries(jars, new Surface(jars));
    }

    /** The names of the earlier releases. */
    static List<String> releases() throws IOException {
        try (var files = Files.list(RELEASED)) {
            return files.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** The sdk, kernel and testkit of a release, and its client if it had one. */
    static Libraries released(String release) throws IOException {
        return of(jarsOf(release));
    }

    private static List<Path> jarsOf(String release) throws IOException {
        try (var files = Files.list(RELEASED.resolve(release).resolve("libraries"))) {
            var jars = files.sorted().toList();
            assertThat(jars)
                    .map(jar -> jar.getFileName().toString().replaceFirst("-\\d.*", ""))
                    .contains("kontor-sdk", "kontor-kernel", "kontor-testkit");
            return jars;
        }
    }

    /** The libraries of a release, and the other classes of its node. */
    static Libraries releasedWithNode(String release) throws IOException {
        var jars = new ArrayList<>(jarsOf(release));
        jars.add(RELEASED.resolve(release).resolve("node.jar"));
        return of(jars);
    }

    /** The libraries of this build. Before Maven's package phase they are folders, which are packed into {@code scratch}. */
    static Libraries built(Path scratch) throws IOException {
        var jars = new ArrayList<Path>();
        for (var place : places()) {
            jars.add(Files.isDirectory(place) ? packed(place, scratch.resolve(jars.size() + ".jar")) : place);
        }
        return of(jars);
    }

    /** Finds this build's modules on the class path, so that a new module of the node is checked too. */
    private static List<Path> places() {
        return classPath()
                .filter(entry -> !THIRD_PARTY.contains(entry))
                .filter(entry -> !holds(entry, "kontor/compatibility") && !holds(entry, "kontor/testrunner"))
                .toList();
    }

    private static Stream<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .filter(Files::exists)
                .distinct();
    }

    private static boolean holds(Path entry, String folder) {
        if (Files.isDirectory(entry)) {
            return Files.isDirectory(entry.resolve(folder));
        }
        try (var jar = new ZipFile(entry.toFile())) {
            return jar.getEntry(folder + "/") != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Path placeOf(Class<?> type) {
        try {
            return Path.of(
                    type.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    static Path packed(Path classes, Path jar) {
        runTool("jar", "-c0f", jar.toString(), "-C", classes.toString(), ".");
        return jar;
    }

    static void runTool(String name, String... arguments) {
        var said = new StringWriter();
        var out = new PrintWriter(said, true);
        int status = ToolProvider.findFirst(name).orElseThrow().run(out, out, arguments);
        assertThat(status).as(said::toString).isZero();
    }
}
