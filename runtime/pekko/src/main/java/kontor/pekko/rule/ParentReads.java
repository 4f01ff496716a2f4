package kontor.pekko.rule;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.port.Store;
import kontor.kernel.shard.EachPage;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;

/** Lets the rows of a page, which begin together, share one read of their parent. */
final class ParentReads {
    private final Store store;
    private final Map<String, CompletableFuture<Optional<ActiveRun>>> underWay = new ConcurrentHashMap<>();

    ParentReads(Store store) {
        this.store = store;
    }

    CompletionStage<Optional<ActiveRun>> of(EachPage page) {
        var key = page.parent() + "." + page.step();
        var read = underWay.computeIfAbsent(
                key, _ -> store.parked(page.parent(), page.step()).toCompletableFuture());
        return read.whenComplete((_, _) -> underWay.remove(key, read));
    }
}
