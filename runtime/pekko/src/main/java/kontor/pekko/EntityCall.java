package kontor.pekko;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import kontor.kernel.entity.DirectCreate;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.ShardCommand;
import kontor.pekko.LocalShards.LocalShard;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.jspecify.annotations.Nullable;

/** Takes a run's step to its entity. The run's thread creates a new entity of this node itself, and may block for that. */
record EntityCall(NodeContext node, Model model, EntityRequest request) {
    /** The epoch of a single node. */
    private static final long ONLY_EPOCH = 1;

    /** Calls an entity of the run's own shard. */
    CompletionStage<EntityAnswer> inside(LocalShard own) {
        var created = createIn(own);
        return created == null ? askInside(own) : CompletableFuture.completedFuture(created);
    }

    /** Calls an entity of another shard. The run's own log must be durable. */
    CompletionStage<EntityAnswer> elsewhere() {
        int shard = node.shardOf(request.id());
        boolean clustered = node.settings().clustered();
        if (!clustered && DirectCreate.suits(request)) {
            return createInStore(shard);
        }
        var owner = node.localShards().of(shard).getNow(null);
        if (owner != null && createIn(owner) instanceof EntityAnswer created) {
            return inTime(owner.incarnation().whenDurable(created).toCompletableFuture());
        }
        return clustered ? node.traffic().send(node.homes().of(shard), this::ask) : ask();
    }

    /** Returns null if the step is for the entity's actor, which also deals with a store that fails and with a deployment. */
    private @Nullable EntityAnswer createIn(LocalShard owner) {
        var reservation = owner.incarnation().newEntities().reserve(request);
        if (reservation == null) {
            return null;
        }
        boolean isNew = node.store()
                .entity(request.noun().name(), request.id())
                .handle((row, failure) -> failure == null && row.isEmpty())
                .toCompletableFuture()
                .join();
        if (isNew && node.models().isCurrent(model)) {
            var creation = reservation.decide(
                    new EntityWrites(model, node.stamps(), owner.shard(), owner.epoch()),
                    node.clock().instant());
            if (creation.claims().stream().allMatch(this::succeeds)
                    && node.models().isCurrent(model)) {
                return creation.complete();
            }
        }
        reservation.release();
        return null;
    }

    private boolean succeeds(Store.Claim claim) {
        return CompletableFuture.completedFuture(claim)
                .thenCompose(node.store()::claim)
                .handle((owner, failure) -> failure == null && owner.isEmpty())
                .completeOnTimeout(false, node.settings().patience().toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    private CompletionStage<EntityAnswer> createInStore(int shard) {
        return DirectCreate.create(
                new EntityWrites(model, node.stamps(), shard, ONLY_EPOCH),
                request,
                node.clock().instant(),
                stored -> node.store().write(stored).thenRun(() -> publish(stored)),
                retry -> new EntityCall(node, model, retry).ask());
    }

    private void publish(Stored stored) {
        EntityActor.announce(node, stored);
        if (!stored.pending().isEmpty()) {
            node.region().tell(new Routed.Command(stored.shard(), new ShardCommand.Caused(stored.pending())));
        }
    }

    private CompletionStage<EntityAnswer> askInside(LocalShard own) {
        var answer = new CompletableFuture<EntityAnswer>();
        var caller = new Incarnation.Insider(own.incarnation(), new LocalEntities.Caller(answer));
        own.entities().tell(new Routed.InsideStep(request, caller));
        return inTime(answer);
    }

    private CompletionStage<EntityAnswer> ask() {
        return AskPattern.<Routed, EntityAnswer>ask(
                node.region(),
                replyTo -> new Routed.Step(request, replyTo),
                node.settings().patience(),
                node.system().scheduler());
    }

    private CompletionStage<EntityAnswer> inTime(CompletableFuture<EntityAnswer> answer) {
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
