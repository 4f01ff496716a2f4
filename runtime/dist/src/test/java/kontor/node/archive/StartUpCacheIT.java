package kontor.node.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import kontor.node.Patience;
import kontor.seeds.ShortLivedJvm;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of one installation that has no start-up cache yet. */
class StartUpCacheIT {
    private static final Path BUILT = Path.of(System.getProperty("kontor.archive"));
    private static final String JAVA = System.getProperty("java.home") + "/bin/java";
    private static final long POLL_NANOS = 50_000_000;

    @TempDir
    Path temporary;

    private final List<Node> nodes = new ArrayList<>();
    private Path home;

    private record Node(Process process, Path log) {
        boolean says(String text) throws IOException {
            return Files.readString(log).contains(text);
        }

        List<ProcessHandle> training() {
            return process.descendants().toList();
        }

        boolean trains() {
            // The launcher also starts short-lived JVMs.
            return training().stream()
                    .anyMatch(one ->
                            arguments(one).startsWith(JAVA) && arguments(one).contains("-XX:AOTMode=record"));
        }
    }

    @BeforeEach
    void install() throws IOException {
        home = temporary.resolve("with a space");
        var sources = BUILT.resolve("../../src");
        for (var file : List.of("bin/kontor", "lib/find-java.sh", "lib/java.options")) {
            Files.createDirectories(home.resolve(file).getParent());
            Files.copy(sources.resolve(file), home.resolve(file));
        }
        Files.createSymbolicLink(home.resolve("lib/kontor-node.jar"), BUILT.resolve("lib/kontor-node.jar"));
    }

    @AfterEach
    void endAll() {
        for (var node : nodes) {
            var training = node.training();
            node.process.destroyForcibly().onExit().join();
            training.forEach(one -> one.onExit().join());
        }
    }

    @Test
    void aNodeThatStopsLeavesTheCacheToOneThatGoesOnAndTheNextStartUsesIt() throws Exception {
        var both = List.of(start(), start());
        await(() -> both.stream().anyMatch(Node::trains));
        var first = both.stream().filter(Node::trains).findFirst().orElseThrow();
        var second = both.get(1 - both.indexOf(first));
        assertThat(arguments(first.process.toHandle())).doesNotContain("-XX:AOT");
        assertThat(second.training()).isEmpty();

        // A node that waited for its training would never end.
        var training = first.training();
        freeze(training.stream().filter(one -> arguments(one).startsWith(JAVA)).toList());
        stop(first);
        await(() -> training.stream().noneMatch(StartUpCacheIT::runs));

        await(() -> second.says("the start-up cache is"));
        assertThat(second.says("the start-up cache is written")).isTrue();
        stop(second);
        assertThat(cached()).containsExactlyInAnyOrder("lock", "start.aot");

        // With this mode the JVM refuses to start without a valid cache.
        var file = flag(start().process.toHandle(), "-XX:AOTCache=");
        var jar = home.resolve("lib/kontor-node.jar").toString();
        var strict = new ProcessBuilder(
                        JAVA, "@" + home.resolve("lib/java.options"), "-XX:AOTMode=on", file, "-jar", jar, "--version")
                .inheritIO();
        assertThat(strict.start().waitFor()).isZero();
    }

    @Test
    void aKilledNodeLeavesNeitherATrainingNorAPartOfACache() throws Exception {
        var node = start();
        await(node::trains);
        var training = node.training();
        assertThat(training)
                .filteredOn(one -> arguments(one).startsWith(JAVA))
                .isNotEmpty()
                .allSatisfy(
                        one -> assertThat(environment(one)).contains("LC_ALL=").doesNotContain("KONTOR_"));

        node.process.destroyForcibly();

        await(() -> training.stream().noneMatch(StartUpCacheIT::runs));
        assertThat(cached()).containsExactly("lock");
    }

    private Node start() throws IOException {
        var folder = Files.createDirectory(temporary.resolve("node-" + nodes.size()));
        var log = folder.resolve("log");
        var builder = new ProcessBuilder("bash", home.resolve("bin/kontor").toString(), "run", "--port", "0")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("KONTOR_"));
        builder.environment().put("KONTOR_JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("KONTOR_JAVA_OPTS", "-Xmx512m " + ShortLivedJvm.LINE);
        nodes.add(new Node(builder.start(), log));
        return nodes.getLast();
    }

    private static void stop(Node node) throws InterruptedException {
        node.process.destroy();
        assertThat(node.process.waitFor(Patience.LONG)).isTrue();
        assertThat(node.process.exitValue()).isIn(0, 143);
    }

    private static void freeze(List<ProcessHandle> processes) throws Exception {
        for (var one : processes) {
            assertThat(new ProcessBuilder("sh", "-c", "kill -STOP " + one.pid())
                            .start()
                            .waitFor())
                    .isZero();
        }
    }

    /** The names of all that is in the folders of caches. */
    private List<String> cached() throws IOException {
        var cache = home.resolve("cache");
        try (var files = Files.walk(cache)) {
            return files.filter(file -> cache.relativize(file).getNameCount() > 1)
                    .map(file -> file.getFileName().toString())
                    .toList();
        }
    }

    // A process that has ended has no arguments, even if nobody has collected its exit code yet.
    private static boolean runs(ProcessHandle process) {
        return !arguments(process).isEmpty();
    }

    /** The JVM's argument with a prefix, once the launcher has started it. */
    private static String flag(ProcessHandle process, String prefix) throws Exception {
        await(() -> arguments(process).contains("-jar"));
        return arguments(process)
                .lines()
                .filter(one -> one.startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    private static String arguments(ProcessHandle process) {
        var info = process.info();
        return info.arguments()
                .map(all -> info.command().orElse("") + "\n" + String.join("\n", all))
                .orElse("");
    }

    private static String environment(ProcessHandle process) throws IOException {
        var pid = Long.toString(process.pid());
        return OS.LINUX.isCurrentOs()
                ? Files.readString(Path.of("/proc", pid, "environ"))
                : new ProcessBuilder("ps", "eww", "-p", pid)
                        .start()
                        .inputReader()
                        .readAllAsString();
    }

    private static void await(Callable<Boolean> condition) throws Exception {
        long until = System.nanoTime() + Patience.LONG.toNanos();
        while (!condition.call()) {
            assertThat(System.nanoTime() - until)
                    .as("nanoseconds beyond the limit")
                    .isNegative();
            LockSupport.parkNanos(POLL_NANOS);
        }
    }
}
