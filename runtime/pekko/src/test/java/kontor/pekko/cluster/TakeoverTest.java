package kontor.pekko.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.pekko.FaultyNode;
import org.junit.jupiter.api.Test;

class TakeoverTest {
    private static final int SHARDS = 3;

    private final AtomicBoolean lastIsUp = new AtomicBoolean();
    private final AtomicInteger lostPings = new AtomicInteger();

    private Takeover takeover(int executing, Duration longest) {
        return new Takeover(SHARDS, this::ping, () -> executing, longest);
    }

    private CompletableFuture<Boolean> ping(int shard) {
        if (shard < SHARDS - 1 || lastIsUp.get()) {
            return CompletableFuture.completedFuture(true);
        }
        lostPings.incrementAndGet();
        return new CompletableFuture<>();
    }

    private static void passes(Takeover takeover) {
        var run = Thread.startVirtualThread(takeover::giveWay);
        FaultyNode.await("the run continues", () -> !run.isAlive());
    }

    @Test
    void aBacklogWaitsUntilTheLastShardAnswers() {
        var takeover = takeover(Takeover.FEW_RUNS + 1, Duration.ofDays(1));
        passes(takeover);

        takeover.begin();
        var run = Thread.startVirtualThread(takeover::giveWay);
        FaultyNode.await("the ping is repeated", () -> lostPings.get() > 1);
        assertThat(run.isAlive()).isTrue();

        lastIsUp.set(true);
        FaultyNode.await("the run continues", () -> !run.isAlive());
    }

    @Test
    void aFewRunsDoNotWait() {
        var takeover = takeover(Takeover.FEW_RUNS, Duration.ofDays(1));
        takeover.begin();
        passes(takeover);
        lastIsUp.set(true);
    }

    @Test
    void aShardThatNeverAnswersHoldsNoRunForEver() {
        var takeover = takeover(Takeover.FEW_RUNS + 1, Duration.ofMillis(100));
        takeover.begin();
        passes(takeover);
    }
}
