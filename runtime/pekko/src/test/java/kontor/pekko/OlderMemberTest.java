package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.model.Json;
import kontor.kernel.port.Futures;
import kontor.kernel.run.RunState;
import kontor.pekko.words.Jar;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster with a member that knows neither transactions nor conditional writes. */
@Tag("slow")
final class OlderMemberTest {
    @Test
    void bothWaitAndSayWhyAndCompleteAfterItHasLeft() {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var node = cluster.start(port, port);
            LocalCluster.awaitReady(node);
            var earlier = LocalCluster.earlierVersion(port);
            try {
                FaultyNode.await("two members", () -> node.gateway().members().size() == 2);
                for (var verb : List.of("counted", "emptied")) {
                    LocalCluster.submitUntilAccepted(node.gateway(), Pantry.message(verb, "bowl", 5));
                }
                LocalCluster.submitUntilAccepted(node.gateway(), Pantry.message("poured", "cask", 3));

                FaultyNode.await("a transaction that waits", () -> waits(cluster, "db.atomically"));
                FaultyNode.await("a conditional write that waits", () -> waits(cluster, "db.tryUpdate"));
                assertThat(counts(cluster)).as("only the ordinary write").containsExactly(5L, 0L, 0L);
            } finally {
                earlier.terminate();
                earlier.getWhenTerminated().toCompletableFuture().join();
            }

            FaultyNode.await("the end of all runs", () -> cluster.openRuns() == 0);
            assertThat(counts(cluster)).containsExactly(0L, -3L, 3L);
        }
    }

    private static boolean waits(LocalCluster cluster, String operation) {
        return Futures.await(cluster.store().memory().runs(RunState.RETRYING, null, 10, null)).items().stream()
                .map(run -> String.valueOf(run.error()))
                .anyMatch(error -> error.contains("KON-5003")
                        && error.contains(operation + " waits, because a node of the cluster has an older version"));
    }

    private static List<Long> counts(LocalCluster cluster) {
        return Stream.of("bowl", "cask", "jug")
                .map(jar -> Futures.await(cluster.store().memory().entity("Jar", jar))
                        .map(found -> Json.as(found.state(), Jar.class).count())
                        .orElse(0L))
                .toList();
    }
}
