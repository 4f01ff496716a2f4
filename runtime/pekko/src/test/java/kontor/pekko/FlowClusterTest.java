package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.flow.GateId;
import kontor.kernel.run.RunState;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A concurrency limit is one for all nodes, and counts calls that outlast their attempt or their node. */
@Tag("slow")
class FlowClusterTest {
    private static final int RUNS = 150;

    private static FlowFigures figures(PekkoNode node) {
        return node.gateway().flow().toCompletableFuture().join();
    }

    private static int shards(PekkoNode node) {
        return node.gateway().figures().get("shards_up").intValue();
    }

    @Test
    void aBatchIsRefusedAsAWholeOnEitherNodeWhileOneOfItsSubjectsIsBehind() {
        try (var cluster = new LocalCluster()) {
            cluster.maxWaiting = 2;
            int port = FreePorts.one();
            var first = cluster.start(port, port);
            var second = cluster.start(FreePorts.one(), port);
            FaultyNode.await(
                    "both have their shards",
                    () -> shards(first) == LocalCluster.SHARDS / 2 && shards(second) == shards(first));
            var slow = IntStream.range(0, 20)
                    .mapToObj(_ -> Pantry.message("awaited", "behind", 600_000))
                    .toList();
            first.gateway().submit(slow, Duration.ZERO).toCompletableFuture().join();
            var batch = Stream.concat(
                            IntStream.range(0, 30).mapToObj(i -> Pantry.message("counted", "jar-" + i, 1)),
                            Stream.of(Pantry.message("awaited", "behind", 1)))
                    .toList();

            for (var node : List.of(first, second)) {
                assertThatThrownBy(node.gateway().submit(batch, Duration.ZERO).toCompletableFuture()::join)
                        .hasMessageContainingAll("'behind'", "runs.waiting-per-subject");
            }
            assertThat(cluster.store().memory().everyMessage())
                    .noneMatch(message -> message.type().equals("Jar.counted"));
        }
    }

    @Test
    void thePartnerNeverSeesMoreCallsAtOnceThanAllowedWhileNodesComeAndGo() {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var first = cluster.start(port, port);
            LocalCluster.awaitReady(first);
            IntStream.range(0, RUNS)
                    .forEach(i -> LocalCluster.submitUntilAccepted(
                            first.gateway(), Pantry.message("rationed", "jar-" + i, 2_000)));

            var second = cluster.start(FreePorts.one(), port);
            FaultyNode.await("both have shards", () -> shards(first) < LocalCluster.SHARDS && shards(second) > 0);
            for (var node : List.of(first, second)) {
                FaultyNode.await("each node sees the one queue", () -> {
                    var queue = figures(node).queue("Pantry.rationed", "concurrency");
                    return queue.permitsInUse() == 3 && queue.queued() > 0;
                });
            }
            var waiting = cluster.store()
                    .memory()
                    .runs(RunState.WAITING, null, 8, null)
                    .toCompletableFuture()
                    .join();
            for (var run : waiting.items()) {
                assertThat(second.gateway()
                                .placeOf(run.shard(), run.id())
                                .toCompletableFuture()
                                .join()
                                .gate())
                        .isEqualTo(new GateId("Pantry.rationed", "concurrency", ""));
            }
            // The shards are handed over just when calls have begun.
            int calls = cluster.slow.together.size();
            FaultyNode.await("a new call", () -> cluster.slow.together.size() > calls);
            second.close();
            cluster.slow.hurry();
            FaultyNode.await("every run ended", () -> cluster.openRuns() == 0);
            assertThat(cluster.slow.together)
                    .hasSizeGreaterThanOrEqualTo(RUNS)
                    .contains(3)
                    .allMatch(together -> together <= 3);
            assertThat(figures(first).queues()).isEmpty();

            cluster.slow.startAgain();
            IntStream.range(0, 3)
                    .forEach(i -> LocalCluster.submitUntilAccepted(
                            first.gateway(), Pantry.message("rushed", "jar-" + i, 400)));
            FaultyNode.await("every run timed out", () -> cluster.openRuns() == 0);
            assertThat(cluster.slow.together).allMatch(together -> together == 1);
        }
    }
}
