package kontor.node.cli;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import kontor.kernel.model.Json;
import kontor.node.Businesses;
import kontor.node.cli.client.ApiPath;
import kontor.node.cli.client.NodeClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The JVM's start-up cache. A JVM that records one writes it as it ends, which takes seconds, so a node never records. It has the
 * launcher do that in another process, which ends at once if the node does.
 */
public final class StartUpCache {
    private static final Logger LOG = LoggerFactory.getLogger(StartUpCache.class);
    /** The memory beside the node's heap that is enough for the node's other needs and for a training. */
    private static final long SPARE_BYTES = 1L << 30;

    private static final String SIGNUP = """
            {"type":"Customer.signup","data":{"id":"c-1","email":"ada@example.com","name":"Ada"}}""";

    private StartUpCache() {}

    /**
     * Does nothing.
     *
     * @deprecated a node records no cache
     */
    @Deprecated
    public static void discardUnlessTrained() {}

    /** Begins to write the cache, if the launcher has found none and has named a folder for it. */
    static void writeIfMissing() {
        var folder = System.getProperty("kontor.start-up-cache");
        var home = System.getProperty("kontor.home");
        if (folder != null && home != null) {
            Thread.ofPlatform().daemon().name("start-up cache").start(() -> write(Path.of(home), Path.of(folder)));
        }
    }

    private static void write(Path home, Path folder) {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        if (system.getTotalMemorySize() - Runtime.getRuntime().maxMemory() < SPARE_BYTES) {
            LOG.info("there is too little memory to write the start-up cache beside a node; bin/kontor aot writes it");
            return;
        }
        // One node of an installation trains. If it stops before the end, the next one gets the lock.
        try (var lock = FileChannel.open(folder.resolve("lock"), CREATE, WRITE);
                var _ = lock.lock()) {
            if (!Files.exists(folder.resolve("start.aot"))) {
                train(home, folder);
            }
        } catch (IOException e) {
            LOG.info("the start-up cache cannot be written to {}: {}", folder, e.toString());
        }
    }

    // The training ends when its input is closed, which the system does even for a node that is killed.
    private static void train(Path home, Path folder) throws IOException {
        var launcher = home.resolve("bin/kontor").toString();
        var training = new ProcessBuilder("nice", "-n", "5", "bash", launcher, "aot", "--for-node", folder.toString())
                .redirectErrorStream(true)
                .start();
        var output = new String(training.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (training.onExit().join().exitValue() == 0) {
            LOG.info("the start-up cache is written to {}: later starts are faster", folder);
        } else {
            LOG.info("the start-up cache is not written; bin/kontor aot tries it again and shows the reason");
            LOG.debug("the training has printed: {}", output);
        }
    }

    /** Sends the node of a training some first requests, whose classes belong in the cache too. */
    static void exercise(String url, Businesses businesses) {
        try (var client = new NodeClient(url, null)) {
            if (businesses.declares("Customer.signup")) {
                client.post(
                        ApiPath.of("events"), Json.parse(SIGNUP), Map.of("Prefer", "wait=30"), Duration.ofSeconds(30));
            }
            client.get(ApiPath.of("runs"));
            client.get(ApiPath.of("db"));
        }
    }
}
