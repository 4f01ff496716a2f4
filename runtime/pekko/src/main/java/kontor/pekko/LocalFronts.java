package kontor.pekko;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.ShardCommand;
import org.apache.pekko.actor.typed.ActorRef;

/** The shard actors that are up on this node. */
final class LocalFronts {
    private final Map<Integer, CompletableFuture<Front>> fronts = new ConcurrentHashMap<>();
    private final Map<Integer, CompletionStage<?>> lastWrites = new ConcurrentHashMap<>();

    /**
     * A shard actor that is up.
     *
     * @param incarnation its log
     * @param shard the shard's number
     * @param epoch the epoch that it writes under
     * @param actor the actor
     * @param entities the shard's entities
     */
    record Front(Incarnation incarnation, int shard, long epoch, ActorRef<Routed> actor, LocalEntities entities) {
        void tell(ShardCommand command) {
            actor.tell(new Routed.Command(shard, command));
        }
    }

    /** Completes with the shard's actor, immediately or when it is next up. */
    CompletableFuture<Front> of(int shard) {
        // Unlike get, computeIfAbsent may lock even if the entry exists.
        var known = fronts.get(shard);
        return known != null ? known : fronts.computeIfAbsent(shard, _ -> new CompletableFuture<>());
    }

    void up(Front front) {
        of(front.shard()).complete(front);
    }

    /** Removes a shard actor that has stopped. Its last write may still be in flight. */
    void down(int shard, CompletionStage<?> lastWrite) {
        lastWrites.put(shard, lastWrite.handle((_, _) -> true));
        fronts.remove(shard);
    }

    /** Completes when no write of an earlier incarnation can change the shard any more. */
    CompletionStage<?> settled(int shard) {
        return lastWrites.getOrDefault(shard, CompletableFuture.completedStage(true));
    }
}
