package kontor.node.process;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import kontor.node.Patience;

/**
 * The JVM's cache of a node's start (JEP 514), which halves the time of the many later starts. It is trained once for all tests, and
 * fits any copy of the jar that has the same modification time.
 */
public final class StartUpCache {
    private static final Duration RECORDING = Patience.LONG;
    private static final String SIGNUP = """
            {"type":"Customer.signup","data":{"id":"c-1","email":"ada@example.com"}}""";
    private static final Path FILE = made();

    private StartUpCache() {}

    /** The flags of a JVM that uses it. */
    static List<String> flags() {
        return List.of(
                "-XX:AOTCache=" + FILE,
                "-Xlog:aot*=off,cds*=off",
                // A node that lives for seconds needs few of the methods that the training has compiled.
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:-AOTReplayTraining");
    }

    /** The value of {@code KONTOR_JAVA_OPTS} with which the launcher uses it, and trains none of its own. */
    public static String launcherOptions() {
        // The launcher splits the value at spaces.
        var cache = FILE.toString().contains(" ") ? List.of("-XX:AOTMode=auto") : flags();
        return String.join(" ", NodeProcess.FLAGS) + " " + String.join(" ", cache);
    }

    private static Path made() {
        var file = NodeProcess.JAR.resolveSibling("kontor-node.aot");
        // The tests of two modules ask for it at the same time.
        try (var channel = FileChannel.open(file.resolveSibling("kontor-node.aot.lock"), CREATE, WRITE);
                var _ = channel.lock()) {
            if (!Files.exists(file)
                    || Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(NodeProcess.JAR)) < 0) {
                record(file);
            }
            return file;
        } catch (IOException e) {
            throw new IllegalStateException(file + " could not be made", e);
        }
    }

    private static void record(Path file) throws IOException {
        Files.deleteIfExists(file);
        var folder = Files.createTempDirectory(file.getParent(), "start-up");
        var recording = new ArrayList<>(NodeProcess.FLAGS);
        recording.add("-XX:AOTCacheOutput=" + file);
        try (var node = NodeProcess.launchPlain(folder, NodeProcess.saas(), Map.of(), recording)) {
            node.awaitReady();
            // The classes of a message and of a query belong in it too.
            node.post("/events", SIGNUP, "Prefer", "wait=60");
            node.get("/runs?state=completed");
            // Written while the JVM ends.
            node.stop(RECORDING);
            if (!Files.exists(file)) {
                throw new IllegalStateException("the JVM has not written " + file + "; its log:\n" + node.log());
            }
        }
    }
}
