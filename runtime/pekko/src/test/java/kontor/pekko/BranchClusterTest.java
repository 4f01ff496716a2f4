package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import kontor.kernel.model.Json;
import kontor.kernel.run.RunState;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The branches of one run are spread over the nodes. */
@Tag("slow")
class BranchClusterTest {
    private static final int PARTS = 200;

    @Test
    void everyBranchTakesEffectOnceAndReportsWhileANodeLeaves() {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var first = cluster.start(port, port);
            LocalCluster.awaitReady(first);
            var second = cluster.start(FreePorts.one(), port);
            FaultyNode.await(
                    "both have shards",
                    () -> second.gateway().figures().get("shards_up").intValue() > 0);

            LocalCluster.submitUntilAccepted(first.gateway(), Pantry.message("divided", "jar", PARTS));
            FaultyNode.await("branches have reported", () -> cluster.slow.together.size() > 40);
            second.close();
            cluster.slow.hurry();

            FaultyNode.await("every run ended", () -> cluster.openRuns() == 0);
            var store = cluster.store().memory();
            assertThat(store.runs(RunState.COMPLETED, "Pantry.divided", 1_000, null)
                            .toCompletableFuture()
                            .join()
                            .items())
                    .hasSize(1 + PARTS);
            var jar = store.entity("Jar", "jar").toCompletableFuture().join().orElseThrow();
            assertThat(Json.of(jar.state()).get("count").asInt()).isEqualTo(PARTS);
        }
    }
}
