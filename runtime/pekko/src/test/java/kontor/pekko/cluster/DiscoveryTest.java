package kontor.pekko.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import kontor.kernel.port.Roster;
import kontor.pekko.ClusterSettings;
import kontor.pekko.CountingMeters;
import kontor.pekko.LocalCluster;
import kontor.pekko.NodeSettings;
import kontor.pekko.PekkoNode;
import kontor.pekko.SharedStore;
import kontor.sdk.KontorException;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Test;

class DiscoveryTest {
    /** Lists nodes that hold their leases, and allows no change. */
    private static final class Listing implements Roster {
        private final List<String> addresses;
        private boolean closed;

        Listing(List<String> addresses) {
            this.addresses = addresses;
        }

        @Override
        public List<Entry> entries() {
            return addresses.stream()
                    .map(address -> new Entry(new Node(address, 1), false))
                    .toList();
        }

        @Override
        public boolean enter(Node node, Collection<Node> fellows, Duration lease) {
            throw new AssertionError("a second cluster");
        }

        @Override
        public boolean renew(Node node, Duration lease) {
            return false;
        }

        @Override
        public boolean expel(Node node, Collection<Node> others) {
            return false;
        }

        @Override
        public void leave(Node node) {}

        @Override
        public void close() {
            closed = true;
        }
    }

    @Test
    void aNodeThatCannotReachTheListedOnesSaysWhatToSetAndFormsNoCluster() {
        int port = FreePorts.one();
        var own = "127.0.0.1:" + port;
        var away = "127.0.0.1:" + FreePorts.one();
        var roster = new Listing(List.of(own, away));
        var cluster = new ClusterSettings(
                "127.0.0.1", port, "127.0.0.1", List.of(), null, "1.0.0", "memory", Duration.ofMillis(500), roster);
        var settings = new NodeSettings(
                LocalCluster.SHARDS,
                100,
                100,
                4,
                Duration.ofHours(1),
                Duration.ofMinutes(2),
                Duration.ofSeconds(5),
                true);
        var store = new SharedStore(LocalCluster.MODEL, LocalCluster.SHARDS).port();

        assertThatThrownBy(() -> PekkoNode.start(
                        LocalCluster.MODEL, store, List.of(), settings, cluster, new CountingMeters(), _ -> {}))
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-1205"))
                .hasMessageContainingAll(
                        own + " is the address of this node, too",
                        away + " cannot be connected to",
                        "KONTOR_CLUSTER_HOST");
        assertThat(roster.closed).isTrue();
    }
}
