package kontor.pekko.shard;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.log.JointLog;
import kontor.pekko.Routed;
import kontor.pekko.entity.LocalEntities;
import kontor.pekko.node.NodeContext;
import org.apache.pekko.actor.typed.ActorRef;

/** The shard actors that are up on this node. */
public final class LocalShards {
    private final Map<Integer, CompletableFuture<LocalShard>> shards = new ConcurrentHashMap<>();
    private final Map<Integer, CompletionStage<?>> lastWrites = new ConcurrentHashMap<>();
    private final Map<WriteFence, JointLog> jointLogs = new HashMap<>();

    /**
     * A shard actor that is up.
     *
     * @param incarnation its log
     * @param shard the shard's number
     * @param epoch the epoch that it writes under
     * @param actor the actor
     * @param entities the shard's entities
     * @param fence the fence that it and its runs write through
     */
    public record LocalShard(
            Incarnation incarnation,
            int shard,
            long epoch,
            ActorRef<Routed> actor,
            LocalEntities entities,
            WriteFence fence) {
        public void tell(ShardCommand command) {
            actor.tell(new Routed.Command(shard, command));
        }
    }

    /** Returns the log that the shards behind a fence share. Shards behind an earlier fence can write nothing more. */
    synchronized JointLog jointLog(NodeContext node, WriteFence fence) {
        jointLogs.keySet().removeIf(WriteFence::isClosed);
        return jointLogs.computeIfAbsent(fence, _ -> new JointLog(new JointWriter(node, fence)));
    }

    /** Completes with the shard's actor, immediately or when it is next up. */
    public CompletableFuture<LocalShard> of(int shard) {
        // Unlike get, computeIfAbsent may lock even if the entry exists.
        var known = shards.get(shard);
        return known != null ? known : shards.computeIfAbsent(shard, _ -> new CompletableFuture<>());
    }

    void up(LocalShard localShard) {
        of(localShard.shard()).complete(localShard);
    }

    /** Removes a shard actor that has stopped. Its last write may still be in flight. */
    void down(int shard, CompletionStage<?> lastWrite) {
        lastWrites.put(shard, lastWrite.handle((_, _) -> true));
        shards.remove(shard);
    }

    /** Completes when no write of an earlier incarnation can change the shard any more. */
    CompletionStage<?> settled(int shard) {
        return lastWrites.getOrDefault(shard, CompletableFuture.completedStage(true));
    }
}
