package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import kontor.pekko.ClusterSettings.Tls;
import kontor.pekko.words.Cup;
import kontor.sdk.KontorException;
import kontor.testkit.FreePorts;
import kontor.testkit.KeyStores;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that talk over TLS, with keys and certificates as {@code keytool} makes them. */
@Tag("slow")
class SecuredTest {
    private static final Duration LONG = FaultyNode.TIMEOUT;
    private static final Duration SHORT = Duration.ofSeconds(4);

    @TempDir
    Path folder;

    @Test
    void onlyNodesWithACertificateThatIsTrustedAreLetIn() {
        var keys = new KeyStores(folder);
        var known = keys.key("known");
        var trust = keys.trusting("known");
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var first = start(cluster, port, port, known, trust, LONG);
            var second = start(cluster, FreePorts.one(), port, known, trust, LONG);
            LocalCluster.awaitReady(first);
            LocalCluster.awaitReady(second);
            LocalCluster.submitUntilAccepted(second.gateway(), FaultyNode.message("filled", "one", "a", "b", 0));
            FaultyNode.await("the run of it ended", () -> cluster.sum(List.of("a", "b"), Cup::echoes) == 1);

            refused(
                    "a key that nobody trusts",
                    () -> start(cluster, FreePorts.one(), port, keys.key("stranger"), trust, SHORT));
            refused("no TLS", () -> start(cluster, FreePorts.one(), port, null, trust, SHORT));
            assertThat(first.gateway().members()).hasSize(2);
        }
    }

    private static void refused(String what, Runnable start) {
        assertThatThrownBy(start::run)
                .as("a node with " + what)
                .isInstanceOfSatisfying(
                        KontorException.class, e -> assertThat(e.code()).isEqualTo("KON-1205"));
    }

    private static PekkoNode start(
            LocalCluster cluster, int port, int first, @Nullable Path key, Path trust, Duration patience) {
        var tls = key == null ? null : new Tls(key, KeyStores.PASSWORD, trust, KeyStores.PASSWORD);
        return cluster.start(port, first, LocalCluster.SHARDS, patience, tls);
    }
}
