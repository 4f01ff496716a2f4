package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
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
    void thePartnerNeverSeesMoreCallsAtOnceThanAllowedWhileNodesComeAndGo() {
        try (var town = new Town()) {
            int port = FreePorts.one();
            var first = town.start(port, port);
            Town.awaitReady(first);
            IntStream.range(0, RUNS)
                    .forEach(i -> Town.insist(first.gateway(), Pantry.message("rationed", "jar-" + i, 2_000)));

            var second = town.start(FreePorts.one(), port);
            Range.await("both have shards", () -> shards(first) < Town.SHARDS && shards(second) > 0);
            for (var node : List.of(first, second)) {
                Range.await("each node sees the one queue", () -> {
                    var queue = figures(node).queue("Pantry.rationed", "concurrency");
                    return queue.permitsInUse() == 3 && queue.queued() > 0;
                });
            }
            var waiting = town.store()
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
            int calls = town.slow.together.size();
            Range.await("a new call", () -> town.slow.together.size() > calls);
            second.close();
            town.slow.hurry();
            Range.await("every run ended", () -> town.openRuns() == 0);
            assertThat(town.slow.together)
                    .hasSizeGreaterThanOrEqualTo(RUNS)
                    .contains(3)
                    .allMatch(together -> together <= 3);
            assertThat(figures(first).queues()).isEmpty();

            town.slow.startAgain();
            IntStream.range(0, 3).forEach(i -> Town.insist(first.gateway(), Pantry.message("rushed", "jar-" + i, 400)));
            Range.await("every run timed out", () -> town.openRuns() == 0);
            assertThat(town.slow.together).allMatch(together -> together == 1);
        }
    }
}
