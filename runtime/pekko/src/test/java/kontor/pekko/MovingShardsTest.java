package kontor.pekko;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunState;
import kontor.pekko.words.Cup;
import kontor.testkit.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MovingShardsTest {
    private static final int RESTARTS = Integer.getInteger("kontor.restarts", 2);
    private static final List<String> CUPS = FaultyNode.cups(24);

    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicInteger naps = new AtomicInteger();

    @Test
    void everyOperationOnARunAndEveryReadOfAnActorIsAnsweredWhileNodesJoinAndLeave() throws InterruptedException {
        try (var cluster = new LocalCluster()) {
            int port = FreePorts.one();
            var first = cluster.start(port, port);
            LocalCluster.awaitReady(first);
            var operators = CUPS.stream()
                    .map(cup -> CompletableFuture.runAsync(
                            () -> operate(cluster, first.gateway(), cup), Thread::startVirtualThread))
                    .toList();

            for (int i = 0; i < RESTARTS; i++) {
                var second = cluster.start(FreePorts.one(), port);
                FaultyNode.await(
                        "an even share", () -> second.gateway().figures().get("shards_up") == LocalCluster.SHARDS / 2);
                if (i % 2 == 0) {
                    second.handOver();
                }
                second.close();
            }
            isOver.set(true);

            assertThat(operators).allSatisfy(CompletableFuture::join);
            FaultyNode.await("every run ended", () -> cluster.openRuns() == 0);
            assertThat(cluster.sum(CUPS, Cup::naps)).isEqualTo(naps.get());
        }
    }

    private void operate(LocalCluster cluster, Gateway gateway, String cup) {
        while (!isOver.get()) {
            var nap = FaultyNode.message("dozed", "nap-" + naps.incrementAndGet(), cup, cup, 3_600_000);
            var run = Futures.await(gateway.submit(List.of(nap), Duration.ZERO))
                    .getFirst()
                    .runs()
                    .getFirst()
                    .id();
            // If the first wake took effect twice, it would end the second sleep as well.
            for (int sleep = 0; sleep < 2; sleep++) {
                FaultyNode.await("a sleeping run", () -> isSleeping(cluster, run));
                for (int i = 0; i < 3; i++) {
                    var refusal =
                            gateway.operate(run, Operation.RETRY).handle((_, failure) -> FaultyNode.code(failure));
                    assertThat(refusal.toCompletableFuture().join()).isEqualTo("KON-1410");
                    assertThat(Futures.await(gateway.live("Cup", cup))).isPresent();
                }
                Futures.await(gateway.operate(run, Operation.WAKE));
            }
        }
    }

    private static boolean isSleeping(LocalCluster cluster, String run) {
        return Futures.await(cluster.store().memory().parked(run))
                .filter(found -> found.run().state() == RunState.SLEEPING)
                .isPresent();
    }
}
