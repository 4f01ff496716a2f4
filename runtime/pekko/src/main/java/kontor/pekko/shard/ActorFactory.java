package kontor.pekko.shard;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.shard.ShardMachine;
import kontor.pekko.Routed;
import kontor.pekko.entity.EntityActor;
import kontor.pekko.node.NodeContext;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.StashBuffer;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the actor for an entity id of the region: a {@link ShardActor} once its shard is claimed and read, an
 * {@link EntityActor} once its shard actor is up. Earlier messages are stashed; later ones go to the actor directly.
 */
public final class ActorFactory {
    private static final Logger LOG = LoggerFactory.getLogger(ActorFactory.class);

    /** The same size as the region's own buffer for shards without a home. */
    private static final int STASH_CAPACITY = 1_000_000;

    private ActorFactory() {}

    private record Prepared(
            @Nullable Behavior<Routed> behavior, @Nullable Throwable failure) implements Routed.Inner {}

    public static Behavior<Routed> create(EntityContext<Routed> context, NodeContext node) {
        var id = context.getEntityId();
        return Behaviors.setup(self -> {
            // EntityContext.getShard() is one actor for all shards of a node, so it cannot identify this shard.
            ActorRef<Routed> parent = Adapter.toTyped(Adapter.toClassic(self).parent());
            var prepared = (Routed.Extractor.isShardActor(id)
                            ? shardActor(Routed.Extractor.shardOf(id), parent, node)
                            : entityActor(context, parent, node))
                    .toCompletableFuture();
            if (prepared.state() == CompletableFuture.State.SUCCESS) {
                return prepared.resultNow();
            }
            self.pipeToSelf(prepared, Prepared::new);
            return Behaviors.withStash(STASH_CAPACITY, stash -> stashing(id, stash, node));
        });
    }

    // No timeout: a shard with very many due runs takes as long as it takes. Each read of the store has its own
    // timeout.
    private static CompletionStage<Behavior<Routed>> shardActor(int shard, ActorRef<Routed> parent, NodeContext node) {
        return node.localShards()
                .settled(shard)
                .thenCompose(_ -> node.ownership().epoch(shard, parent))
                .thenCompose(epoch -> node.models().ready().thenCompose(_ -> {
                    // Taken before the read, so that a migration in between ends this incarnation.
                    var fence = node.models().fence();
                    var horizon = node.clock().instant().plus(node.settings().horizon());
                    return node.store()
                            .shard(shard, ShardMachine.reach(node.clock().instant(), horizon))
                            .thenApply(snapshot -> ShardActor.create(node, parent, epoch, fence, snapshot, horizon));
                }));
    }

    private static CompletionStage<Behavior<Routed>> entityActor(
            EntityContext<Routed> context, ActorRef<Routed> parent, NodeContext node) {
        var id = Routed.Extractor.idOf(context.getEntityId());
        int shard = node.shardOf(id);
        var up = node.localShards().of(shard);
        if (!up.isDone()) {
            parent.tell(new Routed.Ping(shard, null));
        }
        return up.thenCompose(localShard -> node.models().ready().thenCompose(model -> {
            var noun = model.noun(Routed.Extractor.nounOf(context.getEntityId()));
            if (noun == null) {
                throw new IllegalStateException("no loaded vocabulary has its noun");
            }
            var writes = new EntityWrites(model, node.stamps(), shard, localShard.epoch());
            return localShard
                    .incarnation()
                    .newEntities()
                    .load(model, noun, id)
                    .thenApply(withoutRow ->
                            EntityActor.create(context.getShard(), node, localShard, noun, id, writes, withoutRow));
        }));
    }

    private static Behavior<Routed> stashing(String id, StashBuffer<Routed> stash, NodeContext node) {
        return Behaviors.receive(Routed.class)
                .onMessage(Prepared.class, prepared -> {
                    if (prepared.behavior() != null) {
                        return stash.unstashAll(prepared.behavior());
                    }
                    LOG.warn("{} could not start; the next message retries it", id, prepared.failure());
                    return Behaviors.stopped();
                })
                .onMessage(Routed.Stop.class, _ -> {
                    if (node.settings().clustered()) {
                        stash.forEach(request -> Redelivery.passOn(request, node.region()));
                    }
                    return Behaviors.stopped();
                })
                .onMessage(Routed.class, message -> {
                    // Further messages are dropped: their senders time out and retry.
                    if (!stash.isFull()) {
                        stash.stash(message);
                    }
                    return Behaviors.same();
                })
                .build();
    }
}
