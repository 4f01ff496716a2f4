package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.port.NodePause;
import kontor.store.journal.StoreExtension;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Isolated, because the nodes of a process share their clock. */
@Tag("slow")
@Isolated
class JoiningTest {
    private final SharedStore store = new SharedStore(LocalCluster.MODEL, LocalCluster.SHARDS);

    private static NodeSettings settings(boolean clustered) {
        return new NodeSettings(
                LocalCluster.SHARDS,
                100,
                100,
                4,
                Duration.ofHours(1),
                Duration.ofMinutes(2),
                Duration.ofSeconds(5),
                clustered);
    }

    private static Joining joining(int port, int first) {
        var cluster = new ClusterSettings(
                "127.0.0.1",
                port,
                "127.0.0.1",
                List.of("127.0.0.1:" + first),
                null,
                "1.0.0",
                "memory",
                FaultyNode.TIMEOUT);
        return new Joining(null, settings(true), cluster, Map.of());
    }

    private PekkoNode start(Joining joining) {
        var port = store.port();
        return PekkoNode.start(
                joining,
                new LiveModel(LocalCluster.MODEL),
                port,
                List.of(),
                new CountingMeters(),
                NodePause.NONE,
                system -> StoreExtension.get(system).install(port, PekkoNode.CLOCK));
    }

    @Test
    void shardsFindAHomeWhileAMemberIsStillDeploying() {
        int port = FreePorts.one();
        try (var first = joining(port, port);
                var deploying = joining(FreePorts.one(), port)) {
            first.join();
            deploying.join();

            try (var node = start(first)) {
                LocalCluster.awaitReady(node);

                assertThat(node.gateway().figures()).containsEntry("shards_up", (double) LocalCluster.SHARDS);
                deploying.close();
            }
        }
    }

    @Test
    void aNodeThatIsAheadOfItsDatabaseStartsOnThatClockAndIsReadyOnceBothAgree() throws InterruptedException {
        var lead = new AtomicLong(3600);
        var joining = new Joining(null, settings(false), null, Map.of());
        joining.clock().start(() -> Optional.of(Instant.now().minusSeconds(lead.get())));

        try (joining;
                var node = start(joining)) {
            assertThat(node.awaitReady(FaultyNode.TIMEOUT)).isTrue();
            assertThat(node.gateway().notReady()).containsOnlyKeys("clock");
            assertThat(node.gateway().figures().get("clock_skew_seconds")).isBetween(3590.0, 3610.0);
            assertThat(PekkoNode.dueUntil()).isBefore(Instant.now().minusSeconds(3500));

            lead.set(0);
            LocalCluster.awaitReady(node);
            assertThat(PekkoNode.dueUntil()).isAfter(Instant.now().minusSeconds(60));
        }
    }
}
