package kontor.pekko;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.ToLongFunction;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.port.Gateway;
import kontor.pekko.cluster.Membership;
import kontor.pekko.words.Cup;
import kontor.sdk.words.Index;
import kontor.store.journal.StoreExtension;
import kontor.testkit.FreePorts;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Several nodes in one process, over one store, talking over the loopback. */
public final class LocalCluster implements AutoCloseable {
    public static final int SHARDS = 8;
    public static final Model MODEL = ModelBuilder.build(
            ServiceLoader.load(Index.class).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList(),
            List.of(Kitchen.class, Club.class, Pantry.class),
            _ -> "1");

    static {
        // These nodes leave in good order. One that a busy machine holds up must not count as dead.
        System.setProperty(
                "pekko.cluster.failure-detector.acceptable-heartbeat-pause", FaultyNode.TIMEOUT.toSeconds() + "s");
        compressOften(true);
    }

    /** By default Pekko begins to compress actor references after a minute, which no test would reach. Applies to all later nodes. */
    static void compressOften(boolean often) {
        System.setProperty(
                "pekko.remote.artery.advanced.compression.actor-refs.advertisement-interval",
                often ? "500 ms" : "1 minute");
        ConfigFactory.invalidateCaches();
    }

    final SlowConnector slow = new SlowConnector();
    int maxWaiting = 100_000;
    private final SharedStore store = new SharedStore(MODEL, SHARDS);
    private final List<PekkoNode> nodes = new ArrayList<>();

    SharedStore store() {
        return store;
    }

    /** A node that joins the one at a port, or forms a cluster when that is its own. */
    PekkoNode start(int port, int first) {
        return start(port, first, SHARDS, FaultyNode.TIMEOUT, null);
    }

    PekkoNode start(int port, int first, int shards, Duration patience, ClusterSettings.Tls tls) {
        var settings = new NodeSettings(
                shards,
                100_000,
                100,
                4,
                Duration.ofHours(1),
                Duration.ofMinutes(2),
                Duration.ofSeconds(5),
                true,
                maxWaiting);
        var cluster = new ClusterSettings(
                "127.0.0.1", port, "127.0.0.1", List.of("127.0.0.1:" + first), tls, "1.0.0", "memory", patience);
        var port0 = store.port();
        var node = PekkoNode.start(
                MODEL,
                port0,
                List.of(slow),
                settings,
                cluster,
                new CountingMeters(),
                system -> StoreExtension.get(system).install(port0, PekkoNode.CLOCK));
        nodes.add(node);
        return node;
    }

    /** A member of this version that hosts no shards. */
    static Joining member(int port, int seed) {
        return member(port, seed, "1.0.0");
    }

    static Joining member(int port, int seed, String appVersion) {
        var patience = FaultyNode.TIMEOUT;
        var joining = new Joining(
                null,
                new NodeSettings(SHARDS, 100, 100, 4, patience, patience, patience, true),
                new ClusterSettings(
                        "127.0.0.1",
                        port,
                        "127.0.0.1",
                        List.of("127.0.0.1:" + seed),
                        null,
                        appVersion,
                        "memory",
                        patience),
                Map.of());
        joining.join();
        return joining;
    }

    /** A member without roles, which hosts no shards. */
    static ActorSystem<Void> earlierVersion(int seed) {
        var patience = Duration.ofMinutes(1);
        var settings = new NodeSettings(SHARDS, 100, 100, 4, patience, patience, patience, true);
        var cluster = new ClusterSettings(
                "127.0.0.1",
                FreePorts.one(),
                "127.0.0.1",
                List.of("127.0.0.1:" + seed),
                null,
                "0.9.0",
                "memory",
                patience);
        var config =
                ConfigFactory.parseString("pekko.cluster.roles = []").withFallback(SystemConfig.of(settings, cluster));
        var setup = ActorSystemSetup.create(BootstrapSetup.create(config), new LiveModel(MODEL));
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "kontor", setup);
        new Membership(system, cluster).join(null);
        return system;
    }

    static void awaitReady(PekkoNode node) {
        FaultyNode.await("a node that is ready", () -> node.gateway().notReady().isEmpty());
    }

    /** Submits and retries after refusals and timeouts, as a client does, until the message is accepted. */
    static void submitUntilAccepted(Gateway gateway, Message message) {
        FaultyNode.await("an answer to " + message.id(), () -> {
            try {
                gateway.submit(List.of(message), Duration.ZERO)
                        .toCompletableFuture()
                        .join();
                return true;
            } catch (RuntimeException e) {
                return false;
            }
        });
    }

    long sum(List<String> cups, ToLongFunction<Cup> count) {
        return cups.stream()
                .flatMap(cup -> store.memory().entity("Cup", cup).toCompletableFuture().join().stream())
                .mapToLong(found -> count.applyAsLong(Json.as(found.state(), Cup.class)))
                .sum();
    }

    long openRuns() {
        return store.memory().openRuns().toCompletableFuture().join().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    @Override
    public void close() {
        nodes.forEach(PekkoNode::close);
    }
}
