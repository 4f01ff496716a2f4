package kontor.pekko.shard;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import kontor.kernel.backend.CoalescedQuery;
import kontor.kernel.port.Store;
import kontor.pekko.LiveModel;

/**
 * The epochs of this node's shards. Each incarnation of a shard claims it once, before any of its actors reads state that it will
 * change; the shard actor and the entities write under the same epoch.
 *
 * <p>An incarnation that lost its claim, but still receives messages, waits before claiming again, so that two nodes that each
 * consider the other dead do not fight over the shard.
 */
public final class Ownership {
    private static final Duration PAUSE = Duration.ofSeconds(3);

    private final Store store;
    // The shards of a dead node are claimed together, and would each wait for the others' reads of the releases.
    private final CoalescedQuery<Void> catchUp;
    private final Executor later =
            CompletableFuture.delayedExecutor(PAUSE.toMillis(), TimeUnit.MILLISECONDS, Runnable::run);
    private final ConcurrentHashMap<Integer, ShardClaim> shards = new ConcurrentHashMap<>();

    /** The claim of an incarnation, which is identified by Pekko's actor for the shard. */
    private record ShardClaim(Object incarnation, CompletableFuture<Long> epoch) {}

    public Ownership(Store store, LiveModel.Releases releases) {
        this.catchUp = new CoalescedQuery<>(releases::catchUp);
        this.store = store;
    }

    /** Completes with the epoch of a shard's incarnation once the shard is claimed. */
    CompletionStage<Long> epoch(int shard, Object incarnation) {
        return shards.compute(shard, (_, before) -> {
                    if (before == null || !before.incarnation().equals(incarnation)) {
                        return new ShardClaim(incarnation, claim(shard));
                    }
                    return isOver(shard, before.epoch())
                            ? new ShardClaim(
                                    incarnation,
                                    CompletableFuture.runAsync(() -> {}, later).thenCompose(_ -> claim(shard)))
                            : before;
                })
                .epoch();
    }

    private CompletableFuture<Long> claim(int shard) {
        // The previous owner may have written data under the names of a later deployment.
        return store.own(shard)
                .thenCompose(epoch -> catchUp.get().thenApply(_ -> epoch))
                .toCompletableFuture();
    }

    private boolean isOver(int shard, CompletableFuture<Long> epoch) {
        return switch (epoch.state()) {
            case RUNNING -> false;
            case SUCCESS -> !store.owns(shard, epoch.resultNow());
            case FAILED, CANCELLED -> true;
        };
    }
}
