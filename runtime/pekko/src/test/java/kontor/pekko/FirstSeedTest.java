package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Test;

/** Tests how long the first seed waits for the others before it forms a cluster of its own. */
final class FirstSeedTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private static Duration waitOf(int self, int first, int second) {
        var node = new NodeSettings(LocalCluster.SHARDS, 100, 100, 4, MINUTE, MINUTE, MINUTE, true);
        var seeds = List.of("127.0.0.1:" + first, "127.0.0.1:" + second);
        var cluster = new ClusterSettings("127.0.0.1", self, "127.0.0.1", seeds, null, "1", "memory", MINUTE);
        return SystemConfig.of(node, cluster).getDuration("pekko.cluster.seed-node-timeout");
    }

    @Test
    void itWaitsLongOnlyForASeedThatListens() throws IOException {
        int self = FreePorts.one();
        assertThat(waitOf(self, self, FreePorts.one())).hasSeconds(5);
        try (var busy = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            assertThat(waitOf(self, self, busy.getLocalPort())).hasSeconds(45);
            // The others ask again after this time.
            assertThat(waitOf(self, FreePorts.one(), busy.getLocalPort())).hasSeconds(5);
        }
    }
}
