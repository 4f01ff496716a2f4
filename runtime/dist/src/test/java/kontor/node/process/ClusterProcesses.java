package kontor.node.process;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kontor.node.history.Nodes;
import kontor.seeds.Chaos;
import kontor.testkit.FreePorts;
import kontor.testkit.tools.Wire;

/**
 * Several nodes as processes on one store. Their traffic to each other and to the store goes through wires that a
 * test can cut.
 */
final class ClusterProcesses implements AutoCloseable {
    /** A node that a busy machine holds up for seconds is not dead. The long tests, which measure the failover, keep the defaults. */
    private static final List<String> TOLERANT = List.of(
            "-Dpekko.cluster.failure-detector.acceptable-heartbeat-pause=10s",
            "-Dpekko.cluster.split-brain-resolver.down-all-when-unstable=60s");

    private final List<NodeProcess> nodes = new ArrayList<>();
    private final List<Wire> wires = new ArrayList<>();
    private final List<Wire> toStore = new ArrayList<>();
    private final Set<Integer> apart = ConcurrentHashMap.newKeySet();
    private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Link> links = new ConcurrentHashMap<>();
    private final AtomicInteger cuts = new AtomicInteger();
    private volatile Pattern fatal = Pattern.compile("");

    /** The state of a node's link to the store. */
    enum Link {
        WHOLE,
        /** Its connections are reset. */
        CUT,
        /** Its connections stay open, and deliver nothing until the link is whole again. */
        SILENT,
        /** Each request takes a fifth of a second longer. */
        SLOW
    }

    private ClusterProcesses() {}

    /** Returns the JVM flags of a member, in a list to which the caller may add. */
    static List<String> flags() {
        var flags = new ArrayList<>(NodeProcess.FLAGS);
        // The start-up cache lacks the classes of the drivers and of remoting. Single nodes verify those of Kontor.
        flags.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
        flags.addAll(Chaos.IS_LONG ? List.of() : TOLERANT);
        return flags;
    }

    /** Starts this many nodes, with the folder's {@code kontor.conf} if there is one, and waits until all are ready. */
    static ClusterProcesses start(Path folder, ClusterStore store, int count, List<Path> businesses)
            throws IOException {
        var cluster = new ClusterProcesses();
        try {
            cluster.launch(folder, store, count, businesses);
            cluster.awaitReady();
            return cluster;
        } catch (IOException | RuntimeException e) {
            cluster.close();
            throw e;
        }
    }

    static ClusterProcesses start(Path folder, int cassandra, int count, List<Path> businesses, String keyspace)
            throws IOException {
        return start(folder, ClusterStore.cassandra(cassandra, keyspace), count, businesses);
    }

    private void launch(Path folder, ClusterStore store, int count, List<Path> businesses) throws IOException {
        var binds = new ArrayList<Integer>();
        var ports = new ArrayList<Integer>();
        for (int i = 0; i < count; i++) {
            var target = i;
            binds.add(FreePorts.one());
            var wire =
                    new Wire(binds.get(i), this::origin, (from, _) -> apart.contains(from) == apart.contains(target));
            wires.add(wire);
            ports.add(wire.port());
        }
        var seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        for (int i = 0; i < count; i++) {
            var environment = new HashMap<>(store.environment().through(new StoreWiring(i)));
            var conf = folder.resolve("kontor.conf");
            environment.put("KONTOR_CONF", Files.exists(conf) ? conf.toString() : "");
            environment.put("KONTOR_CLUSTER_HOST", "127.0.0.1");
            environment.put("KONTOR_CLUSTER_PORT", Integer.toString(ports.get(i)));
            if (store.needsSeeds()) {
                environment.put("KONTOR_CLUSTER_SEEDS", seeds);
            }
            var own = flags();
            own.add("-Dpekko.remote.artery.bind.port=" + binds.get(i));
            nodes.add(NodeProcess.launch(
                    Files.createDirectories(folder.resolve("node-" + i)), businesses, environment, own));
            if (i == 0) {
                // The first node creates the tables and forms the cluster.
                nodes.getFirst().awaitReady();
            }
        }
    }

    private final class StoreWiring implements ClusterStore.Wiring {
        private final int node;

        StoreWiring(int node) {
            this.node = node;
        }

        @Override
        public int to(int port) throws IOException {
            var wire = new Wire(port, _ -> node, new StoreGate(node));
            toStore.add(wire);
            return wire.port();
        }

        @Override
        public String hostFor(List<Integer> ports) throws IOException {
            var host = "127.0.1." + (node + 1);
            for (int port : ports) {
                toStore.add(new Wire(new InetSocketAddress(host, port), port, _ -> node, new StoreGate(node)));
            }
            return host;
        }
    }

    private final class StoreGate implements Wire.Gate {
        private final int node;

        StoreGate(int node) {
            this.node = node;
        }

        @Override
        public Duration delay(boolean forth) {
            return forth && links.get(node) == Link.SLOW ? Duration.ofMillis(200) : Duration.ZERO;
        }

        @Override
        public boolean isOpen(int origin, boolean forth) {
            return links.get(node) != Link.SILENT && (forth || !unanswered.contains(origin));
        }

        @Override
        public boolean cutsAt(boolean forth, byte[] bytes, int count) {
            if (links.get(node) == Link.CUT) {
                return true;
            }
            return !forth
                    && cuts.get() > 0
                    && fatal.matcher(new String(bytes, 0, count, StandardCharsets.ISO_8859_1))
                            .find()
                    && cuts.getAndDecrement() > 0;
        }
    }

    /** Returns the node that a connection comes from, or -1. */
    private int origin(Socket connection) {
        return IntStream.range(0, nodes.size())
                .filter(i -> Connections.isOf(connection, nodes.get(i).pid()))
                .findFirst()
                .orElse(-1);
    }

    NodeProcess node(int i) {
        return nodes.get(i);
    }

    int size() {
        return nodes.size();
    }

    /** The nodes as clients see them. */
    Nodes clients() {
        return new Nodes(nodes.stream().map(NodeProcess::url).toList());
    }

    /** Cuts a node off from the other nodes; clients and the store still reach it. */
    void cutOff(int node) {
        apart.add(node);
    }

    /** Heals the partition; traffic that was held arrives now. */
    void heal() {
        apart.clear();
    }

    /** Holds back the store's responses to a node, so that its writes succeed without its knowing. */
    void holdAnswersOfStore(int node) {
        unanswered.add(node);
    }

    void linkToStore(int node, Link link) {
        links.put(node, link);
    }

    /** Delivers the responses that were held. */
    void releaseAnswersOfStore() {
        unanswered.clear();
    }

    /** Closes the connection of the store's next response that has this pattern, in place of delivering it. */
    void cutNextAnswerOfStore(Pattern pattern) {
        fatal = pattern;
        cuts.set(1);
    }

    boolean isCutPending() {
        return cuts.get() > 0;
    }

    /** Closes all connections between the nodes and the store. */
    void severStore() {
        toStore.forEach(Wire::sever);
    }

    void awaitReady() throws IOException {
        for (var node : nodes) {
            node.awaitReady();
        }
    }

    /** Restarts the nodes that have exited, and waits until all are ready. */
    void makeWhole() throws IOException {
        heal();
        releaseAnswersOfStore();
        links.clear();
        for (var node : nodes) {
            if (node.isAlive()) {
                node.resume();
            } else {
                node.relaunch();
            }
        }
        awaitReady();
    }

    /** The last lines of each node's log. */
    String logs() throws IOException {
        var logs = new StringBuilder();
        for (int i = 0; i < nodes.size(); i++) {
            var lines = nodes.get(i).log().lines().toList();
            logs.append("\n--- node ").append(i).append('\n');
            lines.subList(Math.max(0, lines.size() - 60), lines.size())
                    .forEach(line -> logs.append(line).append('\n'));
        }
        return logs.toString();
    }

    @Override
    public void close() {
        nodes.forEach(NodeProcess::close);
        wires.forEach(Wire::close);
        toStore.forEach(Wire::close);
    }
}
