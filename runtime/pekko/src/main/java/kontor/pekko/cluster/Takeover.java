package kontor.pekko.cluster;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the shards of a dead node precedence over a backlog of runs. Moving a shard takes some twenty round trips, one after the other, and
 * on a busy node each of them would queue behind the steps of all runs.
 */
public final class Takeover {
    private static final Logger LOG = LoggerFactory.getLogger(Takeover.class);

    /** Up to this many executing runs are no backlog, and continue. */
    static final int FEW_RUNS = 64;

    /** Pings are repeated, because one that went to the dead node is never answered. */
    private static final Duration PING_EVERY = Duration.ofMillis(1_500);

    /** The time for the callers that have waited for the last shard. */
    private static final Duration CALLERS_FIRST = Duration.ofSeconds(1);

    private final int shards;
    private final IntFunction<CompletionStage<?>> ping;
    private final IntSupplier executing;
    private final Duration longest;
    private volatile CompletableFuture<Boolean> over = CompletableFuture.completedFuture(true);

    /** Creates a takeover that holds runs back for {@code longest} at most, whether or not the shards answer. */
    public Takeover(int shards, IntFunction<CompletionStage<?>> ping, IntSupplier executing, Duration longest) {
        this.shards = shards;
        this.ping = ping;
        this.executing = executing;
        this.longest = longest;
    }

    /** To be called when a node is declared dead. */
    public synchronized void begin() {
        if (over.isDone()) {
            over = new CompletableFuture<Boolean>().completeOnTimeout(false, longest.toMillis(), TimeUnit.MILLISECONDS);
            Set<Integer> silent = ConcurrentHashMap.newKeySet();
            IntStream.range(0, shards).forEach(silent::add);
            pingUntilAllAnswer(silent, over, System.nanoTime());
        }
    }

    private void pingUntilAllAnswer(Set<Integer> silent, CompletableFuture<Boolean> end, long began) {
        for (int shard : silent) {
            ping.apply(shard).thenRun(() -> {
                if (silent.remove(shard) && silent.isEmpty()) {
                    LOG.info(
                            "all shards answer, {} ms after a node was declared dead",
                            (System.nanoTime() - began) / 1_000_000);
                    end.completeOnTimeout(true, CALLERS_FIRST.toMillis(), TimeUnit.MILLISECONDS);
                }
            });
        }
        CompletableFuture.delayedExecutor(PING_EVERY.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> {
                    if (!end.isDone()) {
                        pingUntilAllAnswer(silent, end, began);
                    }
                });
    }

    /** Blocks a run's thread during a takeover, if the node has a backlog. */
    public void giveWay() {
        var end = over;
        if (!end.isDone() && executing.getAsInt() > FEW_RUNS) {
            end.join();
        }
    }
}
