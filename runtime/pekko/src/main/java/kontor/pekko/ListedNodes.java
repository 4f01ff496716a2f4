package kontor.pekko;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import kontor.kernel.port.Roster;
import kontor.pekko.cluster.Ports;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.apache.pekko.actor.Address;
import org.jetbrains.annotations.ApiStatus;

/** Internal: the nodes that hold a lease in a store's roster, as a node sees them before it joins. */
public final class ListedNodes {
    private static final Duration PAUSE = Duration.ofMillis(500);

    private ListedNodes() {}

    /**
     * Waits until no other node is listed, or one can be connected to. A node asks this before it deploys its businesses, which the listed
     * nodes would follow although they may be another cluster. Fails with KON-1205.
     */
    public static void awaitContact(Roster roster, ClusterSettings settings) {
        var self = settings.host() + ":" + settings.port();
        var patience = settings.patience();
        long until = System.nanoTime() + patience.toNanos();
        while (true) {
            var others = running(roster.entries()).stream()
                    .filter(node -> !node.equals(self))
                    .toList();
            if (others.isEmpty() || others.stream().anyMatch(ListedNodes::listens)) {
                return;
            }
            if (System.nanoTime() - until > 0 || Thread.currentThread().isInterrupted()) {
                throw new KontorException(
                        Code.CLUSTER_NOT_JOINED,
                        "this node could not join a cluster within " + patience.toSeconds()
                                + " s, and has deployed nothing. " + obstacles(others, self));
            }
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    @ApiStatus.Internal
    public static List<String> running(List<Roster.Entry> entries) {
        return entries.stream()
                .filter(entry -> !entry.expired())
                .map(entry -> entry.node().address())
                .toList();
    }

    @ApiStatus.Internal
    public static boolean listens(String node) {
        return Ports.probe(address(node)) == Ports.State.OPEN;
    }

    /** Returns Pekko's address for {@code host:port}. */
    @ApiStatus.Internal
    public static Address address(String node) {
        int colon = node.lastIndexOf(':');
        return new Address(
                "pekko", PekkoNode.SYSTEM, node.substring(0, colon), Integer.parseInt(node.substring(colon + 1)));
    }

    /** Says what prevents joining these nodes, and what to set. */
    @ApiStatus.Internal
    public static String obstacles(List<String> nodes, String self) {
        var found = nodes.stream()
                .map(node -> node + " "
                        + (node.equals(self) ? "is the address of this node, too" : Ports.describe(address(node))))
                .collect(Collectors.joining("; "));
        return "The store lists these running nodes: " + (found.isEmpty() ? "none" : found)
                + ". If they are another cluster, give this one a store of its own. Otherwise give each node a KONTOR_CLUSTER_HOST and"
                + " KONTOR_CLUSTER_PORT at which the others reach it (the default, 127.0.0.1, is for one machine), open that port in"
                + " both directions, and use TLS on all nodes or on none";
    }
}
