package kontor.pekko.entity;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.entities.EntityRouting;
import kontor.pekko.Routed;
import kontor.pekko.node.NodeContext;
import kontor.pekko.shard.LocalShards.LocalShard;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the {@link EntityRouting} of one step on a node. It blocks the run's thread for the store, so that a new entity is decided
 * there, and not on a thread of the store.
 *
 * @param own the run's shard, or the entity's if the run is on another node
 */
public record EntityCall(NodeContext node, Model model, LocalShard own, EntityRequest request)
        implements EntityRouting.Host {
    /** The epoch of a single node. */
    private static final long ONLY_EPOCH = 1;

    public CompletionStage<EntityAnswer> inside() {
        return new EntityRouting(this, request).inside(ownerOf(own));
    }

    public CompletionStage<EntityAnswer> elsewhere() {
        return new EntityRouting(this, request).elsewhere();
    }

    /** Asks an entity of another shard to take part in a transaction. */
    public CompletionStage<EntityAnswer> prepare() {
        var shard = node.localShards().of(node.shardOf(request.id())).getNow(null);
        if (shard == null || !shard.incarnation().hasNeighbours()) {
            return ask(request);
        }
        var answer = new CompletableFuture<EntityAnswer>();
        shard.entities()
                .tell(new Routed.InsideStep(
                        request,
                        shard.incarnation().callerFrom(own.incarnation(), new LocalEntities.Caller(answer), answer)));
        return inTime(answer);
    }

    /** Takes a step that has arrived from another node. If its shard has moved on, the region forwards it. */
    public static CompletionStage<EntityAnswer> arrived(NodeContext node, EntityRequest request) {
        var shard = node.localShards().of(node.shardOf(request.id())).getNow(null);
        if (shard == null || !EntityRouting.mayCreate(request)) {
            return askRegion(node, request);
        }
        var call = new EntityCall(node, node.models().get(), shard, request);
        return CompletableFuture.completedStage(new EntityRouting(call, request))
                .thenComposeAsync(
                        routing -> routing.fromOutside(call.ownerOf(shard), () -> askRegion(node, request)),
                        Thread::startVirtualThread);
    }

    @Override
    public EntityRouting.@Nullable Owner owner() {
        var shard = node.localShards().of(node.shardOf(request.id())).getNow(null);
        return shard == null ? null : ownerOf(shard);
    }

    private EntityRouting.Owner ownerOf(LocalShard shard) {
        return new EntityRouting.Owner(
                shard.incarnation(), new EntityWrites(model, node.stamps(), shard.shard(), shard.epoch()));
    }

    @Override
    public void isAbsent(Consumer<Boolean> then) {
        then.accept(node.store()
                .entity(request.noun().name(), request.id())
                .handle((row, failure) -> failure == null && row.isEmpty())
                .toCompletableFuture()
                .join());
    }

    @Override
    public void claim(Store.Claim claim, Consumer<Boolean> then) {
        then.accept(CompletableFuture.completedFuture(claim)
                .thenCompose(node.store()::claim)
                .handle((owner, failure) -> failure == null && owner.isEmpty())
                .completeOnTimeout(false, node.settings().patience().toMillis(), TimeUnit.MILLISECONDS)
                .join());
    }

    @Override
    public boolean isModelCurrent() {
        return node.models().isCurrent(model);
    }

    @Override
    public Instant now() {
        return node.clock().instant();
    }

    @Override
    public CompletionStage<EntityAnswer> askInside() {
        var answer = new CompletableFuture<EntityAnswer>();
        var caller = new Incarnation.Insider(own.incarnation(), new LocalEntities.Caller(answer));
        own.entities().tell(new Routed.InsideStep(request, caller));
        return answer;
    }

    @Override
    public @Nullable EntityWrites directWrites() {
        return node.settings().clustered()
                ? null
                : new EntityWrites(model, node.stamps(), node.shardOf(request.id()), ONLY_EPOCH);
    }

    @Override
    public CompletionStage<Void> writeDirectly(Stored stored) {
        return node.write(stored, own.fence()).thenRun(() -> {
            EntityActor.announce(node, stored);
            if (!stored.pending().isEmpty()) {
                node.region().tell(new Routed.Command(stored.shard(), new ShardCommand.Caused(stored.pending())));
            }
        });
    }

    @Override
    public CompletionStage<EntityAnswer> ask(EntityRequest step) {
        if (!node.settings().clustered()) {
            return askRegion(node, step);
        }
        int shard = node.shardOf(step.id());
        return node.traffic().send(shard, node.homes().of(shard), () -> {
            var peer = node.peers().of(shard);
            return peer == null ? askRegion(node, step) : node.peers().step(peer, step);
        });
    }

    public static CompletionStage<EntityAnswer> askRegion(NodeContext node, EntityRequest step) {
        return AskPattern.<Routed, EntityAnswer>ask(
                node.region(),
                replyTo -> new Routed.Step(step, replyTo),
                node.settings().patience(),
                node.system().scheduler());
    }

    @Override
    public CompletionStage<EntityAnswer> inTime(CompletionStage<EntityAnswer> stage) {
        var answer = stage.toCompletableFuture();
        var timeout = node.settings().patience();
        var timer = node.system()
                .scheduler()
                .scheduleOnce(
                        timeout,
                        () -> answer.complete(new EntityAnswer.Unavailable(
                                request.noun().name() + " '" + request.id() + "' did not answer within " + timeout)),
                        node.system().executionContext());
        return answer.whenComplete((_, _) -> timer.cancel());
    }
}
