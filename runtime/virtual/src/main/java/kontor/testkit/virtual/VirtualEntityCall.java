package kontor.testkit.virtual;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.kernel.entity.EntityInput;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.Sender;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.entities.EntityRouting;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the {@link EntityRouting} of one step on a virtual node. The store's answers may be late or lost, and others may write the
 * entity meanwhile.
 *
 * @param shard the entity's shard
 */
record VirtualEntityCall(VirtualContext context, VirtualShard shard, EntityRequest request)
        implements EntityRouting.Host {
    CompletionStage<EntityAnswer> inside() {
        return new EntityRouting(this, request).inside(asOwner());
    }

    CompletionStage<EntityAnswer> elsewhere() {
        return new EntityRouting(this, request).elsewhere();
    }

    /** Asks an entity of another shard than the run's own to take part in a transaction. */
    CompletionStage<EntityAnswer> prepare(Incarnation own) {
        if (!shard.incarnation().hasNeighbours()) {
            return ask(request);
        }
        var answered = new CompletableFuture<EntityAnswer>();
        shard.tellFromInside(
                new EntityInput.Step(request, shard.incarnation().callerFrom(own, caller(answered), answered)));
        return answered.exceptionally(failure -> new EntityAnswer.Unavailable(failure.toString()));
    }

    @Override
    public EntityRouting.@Nullable Owner owner() {
        return shard.isUp() && !context.chance.isRemote() ? asOwner() : null;
    }

    private EntityRouting.Owner asOwner() {
        return new EntityRouting.Owner(shard.incarnation(), shard.writes());
    }

    @Override
    public void isAbsent(Consumer<Boolean> then) {
        boolean isAbsent = !context.chance.readFails()
                && context.join(context.store.entity(request.noun().name(), request.id()))
                        .isEmpty();
        later(() -> then.accept(isAbsent));
    }

    @Override
    public void claim(Store.Claim claim, Consumer<Boolean> then) {
        later(() -> {
            boolean succeeded = context.join(context.store.claim(claim)).isEmpty() && !context.chance.readFails();
            later(() -> then.accept(succeeded));
        });
    }

    private void later(Runnable action) {
        context.delayed(shard.alive(() -> shard.task(action)));
    }

    @Override
    public boolean isModelCurrent() {
        return true;
    }

    @Override
    public Instant now() {
        return shard.moment();
    }

    @Override
    public CompletionStage<EntityAnswer> askInside() {
        var answered = new CompletableFuture<EntityAnswer>();
        shard.tellFromInside(
                new EntityInput.Step(request, new Incarnation.Insider(shard.incarnation(), caller(answered))));
        return answered;
    }

    @Override
    public CompletionStage<EntityAnswer> ask(EntityRequest step) {
        var answered = new CompletableFuture<EntityAnswer>();
        shard.tell(
                step.noun(),
                step.id(),
                new EntityInput.Step(context.isInCluster ? serialized(step) : step, caller(answered)));
        return answered;
    }

    private static EntityRequest serialized(EntityRequest step) {
        var sender = step.sender();
        return sender == null
                ? step
                : step.from(new Sender(sender.shard(), sender.generation(), sender.lease(), sender.patience(), null));
    }

    @Override
    public @Nullable EntityWrites directWrites() {
        return context.isInCluster ? null : shard.writes();
    }

    @Override
    public CompletionStage<Void> writeDirectly(Stored stored) {
        var written = new CompletableFuture<Void>();
        shard.task(() -> {
            try {
                context.write(stored);
            } catch (KontorException e) {
                written.completeExceptionally(e);
                return;
            }
            shard.publish(stored);
            shard.announce(stored);
            written.complete(null);
        });
        return written;
    }

    private static EntityHost.Caller caller(CompletableFuture<EntityAnswer> answered) {
        return answer -> answered.complete((EntityAnswer) answer);
    }

    // The run's own timer covers the whole step.
    @Override
    public CompletionStage<EntityAnswer> inTime(CompletionStage<EntityAnswer> answer) {
        return answer;
    }
}
