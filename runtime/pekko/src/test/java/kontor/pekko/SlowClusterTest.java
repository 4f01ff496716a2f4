package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import kontor.kernel.entity.EntityState;
import kontor.kernel.port.Gateway.Admitted;
import kontor.pekko.peer.ShardClient;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Two nodes, a store that takes its time, and bursts. */
@Tag("slow")
@Isolated
class SlowClusterTest {
    private static final List<String> CUPS = FaultyNode.cups(40);

    private final LocalCluster cluster = new LocalCluster();
    private final int port = FreePorts.one();
    private final PekkoNode staying = cluster.start(port, port);

    /** Pekko drops a message that has waited for four new compression tables, which a burst would do within two seconds. */
    @BeforeAll
    static void compressAsInProduction() {
        LocalCluster.compressOften(false);
    }

    @AfterAll
    static void compressOftenAgain() {
        LocalCluster.compressOften(true);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    private PekkoNode join() {
        var node = cluster.start(FreePorts.one(), port);
        LocalCluster.awaitReady(node);
        FaultyNode.await(
                "half of the shards", () -> node.gateway().figures().get("shards_up") == LocalCluster.SHARDS / 2);
        return node;
    }

    private List<CompletableFuture<List<Admitted>>> submitWhileTheStoreTakes(long seconds) {
        cluster.store().holdUntil(new CompletableFuture<Void>().completeOnTimeout(null, seconds, TimeUnit.SECONDS));
        return CUPS.stream()
                .map(cup -> staying.gateway()
                        .submit(List.of(Pantry.message("counted", cup, 1)), Duration.ZERO)
                        .toCompletableFuture())
                .toList();
    }

    @Test
    void aMessageThatTheNodeResubmitsIsNotADuplicateToItsSender() {
        LocalCluster.awaitReady(staying);

        assertThat(submitWhileTheStoreTakes(4))
                .noneMatch(answer -> answer.join().getFirst().duplicate());
    }

    @Test
    void aShardThatMovesFinishesItsLastRecord() {
        var leaving = join();
        var answers = submitWhileTheStoreTakes(4);
        FaultyNode.await("a run", () -> leaving.gateway().figures().get("run_starts_total") > 0);
        leaving.close();

        assertThat(answers).noneMatch(answer -> answer.join().getFirst().duplicate());
        assertThat(cluster.store().fenced()).isZero();
    }

    @Test
    void aBurstToAnotherNodeArrivesWhole() {
        var other = join();
        // The gateway's own timeout is too short for this burst on a busy machine. A lost message still fails the test.
        var shards = new ShardClient(other.context());
        var answers = IntStream.range(0, 20_000)
                .mapToObj(i -> shards.<EntityState>ask(
                                replyTo -> new Routed.Look("Cup", CUPS.get(i % CUPS.size()), replyTo.narrow()),
                                FaultyNode.TIMEOUT)
                        .toCompletableFuture())
                .toList();

        assertThat(answers).allMatch(answer -> answer.join().version() == 0);
        assertThat(other.gateway().figures()).containsEntry("messages_dropped_total", 0.0);
    }
}
