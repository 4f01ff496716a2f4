package kontor.pekko.cluster;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import kontor.kernel.port.Roster;
import kontor.pekko.ListedNodes;
import org.apache.pekko.cluster.Cluster;

/** The way in which a starting node finds its cluster. */
sealed interface Discovery {
    /** Takes the next step. Called repeatedly until the node is up. */
    void proceed();

    /** Called once the node is up. Returns whether it may stay. */
    boolean confirm();

    /** Returns the nodes that were asked. */
    List<String> contacts();

    /** Says what prevents joining, and what to set. */
    String obstacles();

    private static void ask(Cluster cluster, List<String> nodes) {
        cluster.joinSeedNodes(nodes.stream().map(ListedNodes::address).toList());
    }

    private static String self(Cluster cluster) {
        return RosterSeat.nodeOf(cluster.selfMember()).address();
    }

    /** Asks the configured seeds. The first of them forms a cluster if no other answers. */
    final class BySeeds implements Discovery {
        private final Cluster cluster;
        private final List<String> seeds;
        private boolean asked;

        BySeeds(Cluster cluster, List<String> seeds) {
            this.cluster = cluster;
            this.seeds = seeds;
        }

        @Override
        public void proceed() {
            if (!asked) {
                asked = true;
                ask(cluster, seeds);
            }
        }

        @Override
        public boolean confirm() {
            return true;
        }

        @Override
        public List<String> contacts() {
            return seeds;
        }

        @Override
        public String obstacles() {
            var found = seeds.stream()
                    .filter(seed -> !seed.equals(self(cluster)))
                    .map(seed -> seed + " " + Ports.describe(ListedNodes.address(seed)))
                    .collect(Collectors.joining("; "));
            return "Seeds asked: " + (found.isEmpty() ? "none but itself" : found) + ". Only the first seed ("
                    + seeds.getFirst()
                    + ") may form a new cluster: check that it is running; that all nodes have the same seeds, and agree on whether"
                    + " TLS is used; and that names and ports (KONTOR_CLUSTER_HOST, KONTOR_CLUSTER_PORT) are those in the seeds";
        }
    }

    /**
     * Asks the nodes that hold a lease in the store's roster, and forms a cluster if there are none. A node whose lease has expired is never
     * asked: in a copy of a database, the entry names a node of the original.
     */
    final class ByRoster implements Discovery {
        private static final Duration READ_EVERY = Duration.ofMillis(500);

        /** After an outage of the store all leases have expired. Nodes that still listen get this long to renew theirs. */
        private static final Duration GRACE = Duration.ofSeconds(10);

        private final Cluster cluster;
        private final RosterSeat seat;
        private final long began = System.nanoTime();
        private long nextRead = began;
        private List<String> holders = List.of();

        ByRoster(Cluster cluster, RosterSeat seat) {
            this.cluster = cluster;
            this.seat = seat;
        }

        @Override
        public void proceed() {
            if (seat.isTaken() || System.nanoTime() - nextRead < 0) {
                return;
            }
            nextRead = System.nanoTime() + READ_EVERY.toNanos();
            var entries = seat.entries();
            var current = ListedNodes.running(entries);
            if (current.isEmpty()) {
                form(entries);
            } else if (!current.equals(holders)) {
                holders = current;
                ask(cluster, others(current));
            }
        }

        private void form(List<Roster.Entry> expired) {
            var addresses =
                    expired.stream().map(entry -> entry.node().address()).toList();
            boolean mayRenew = System.nanoTime() - began < GRACE.toNanos()
                    && others(addresses).stream().anyMatch(ListedNodes::listens);
            if (!mayRenew && seat.take(cluster)) {
                cluster.join(cluster.selfAddress());
            }
        }

        private List<String> others(List<String> nodes) {
            return nodes.stream().filter(node -> !node.equals(self(cluster))).toList();
        }

        @Override
        public boolean confirm() {
            return seat.isTaken() || seat.take(cluster);
        }

        @Override
        public List<String> contacts() {
            return holders;
        }

        @Override
        public String obstacles() {
            return ListedNodes.obstacles(holders, self(cluster));
        }
    }
}
