package kontor.pekko;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityWrites;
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
final class RegionActor {
    private static final Logger LOG = LoggerFactory.getLogger(RegionActor.class);

    /** The same size as the region's own buffer for shards without a home. */
    private static final int WAITING = 1_000_000;

    private RegionActor() {}

    private record Prepared(
            @Nullable Behavior<Routed> behavior, @Nullable Throwable failure) implements Routed.Inner {}

    static Behavior<Routed> create(EntityContext<Routed> context, Parts parts) {
        var id = context.getEntityId();
        return Behaviors.setup(self -> {
            // EntityContext.getShard() is one actor for all shards of a node, so it cannot identify this shard.
            ActorRef<Routed> parent = Adapter.toTyped(Adapter.toClassic(self).parent());
            var prepared = (Routed.Extractor.isFront(id)
                            ? front(Routed.Extractor.shardOfFront(id), parent, parts)
                            : entity(context, parent, parts))
                    .toCompletableFuture();
            if (prepared.state() == CompletableFuture.State.SUCCESS) {
                return prepared.resultNow();
            }
            self.pipeToSelf(prepared, Prepared::new);
            return Behaviors.withStash(WAITING, stash -> waiting(id, stash));
        });
    }

    // No timeout: a shard with very many due runs takes as long as it takes. Each read of the store has its own
    // timeout.
    private static CompletionStage<Behavior<Routed>> front(int shard, ActorRef<Routed> parent, Parts parts) {
        return parts.fronts()
                .settled(shard)
                .thenCompose(_ -> parts.ownership().epoch(shard, parent))
                .thenCompose(epoch -> parts.models().ready().thenCompose(_ -> {
                    var horizon = parts.clock().instant().plus(parts.settings().horizon());
                    return parts.store()
                            .shard(shard, horizon)
                            .thenApply(snapshot -> ShardActor.create(parts, parent, epoch, snapshot, horizon));
                }));
    }

    private static CompletionStage<Behavior<Routed>> entity(
            EntityContext<Routed> context, ActorRef<Routed> parent, Parts parts) {
        var id = Routed.Extractor.idOf(context.getEntityId());
        int shard = parts.shardOf(id);
        var up = parts.fronts().of(shard);
        if (!up.isDone()) {
            parent.tell(new Routed.Ping(shard, null));
        }
        return up.thenCompose(front -> parts.models().ready().thenCompose(model -> {
            var noun = model.noun(Routed.Extractor.nounOf(context.getEntityId()));
            if (noun == null) {
                throw new IllegalStateException("no loaded vocabulary has its noun");
            }
            var writes = new EntityWrites(model, parts.stamps(), shard, front.epoch());
            // Even if the incarnation has ended: the entity then hands its messages to its successor.
            return front.incarnation()
                    .loadable(noun, id)
                    .handle((_, _) -> EntityActor.create(context.getShard(), parts, front, noun, id, writes));
        }));
    }

    private static Behavior<Routed> waiting(String id, StashBuffer<Routed> stash) {
        return Behaviors.receive(Routed.class)
                .onMessage(Prepared.class, prepared -> {
                    if (prepared.behavior() != null) {
                        return stash.unstashAll(prepared.behavior());
                    }
                    LOG.warn("{} could not start; tried again with the next message", id, prepared.failure());
                    return Behaviors.stopped();
                })
                .onMessage(Routed.Stop.class, _ -> Behaviors.stopped())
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
