package kontor.kernel.shard.entities;

import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.kernel.entity.DirectCreate;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.NewEntities;
import org.jspecify.annotations.Nullable;

/**
 * Takes a run's step to its entity. If the step may create it, the node that has the entity's shard tries to append the first
 * event without an actor ({@link NewEntities}). Every other step goes to the entity's actor. Either way the write enters the log of the entity's shard.
 * The one exception is {@link DirectCreate} on a single node; docs/internals/log.md says what it gains.
 */
public record EntityRouting(Host host, EntityRequest request) {
    /** A shard that is running on this node, with the means to decide its writes. */
    public record Owner(Incarnation incarnation, EntityWrites writes) {}

    /** The node, real or simulated, for one step. It may answer a question about the store at once, by blocking the run's thread. */
    public interface Host {
        /** Returns the entity's shard; null if it is on another node, or has not started. */
        @Nullable
        Owner owner();

        /** Tells whether the store lacks the entity; false if it does not answer. */
        void isAbsent(Consumer<Boolean> then);

        /** Tells whether a claim has succeeded; false if the store does not answer. */
        void claim(Store.Claim claim, Consumer<Boolean> then);

        /** Whether the run's model is still that of the node. */
        boolean isModelCurrent();

        Instant now();

        /** Asks the entity's actor from inside its shard, without waiting for the disk. */
        CompletionStage<EntityAnswer> askInside();

        /** Asks the entity's actor, wherever it is. */
        CompletionStage<EntityAnswer> ask(EntityRequest request);

        /** Returns the means to decide a write of the entity's shard outside of it; null in a cluster, where only its owner may write. */
        @Nullable
        EntityWrites directWrites();

        /** Writes to the store, and publishes the messages that the write has caused. */
        CompletionStage<Void> writeDirectly(Stored stored);

        /** Gives up an answer that takes too long. */
        CompletionStage<EntityAnswer> inTime(CompletionStage<EntityAnswer> answer);
    }

    /** Calls an entity of the run's own shard. */
    public CompletionStage<EntityAnswer> inside(Owner own) {
        return create(own)
                .thenCompose(created ->
                        created.map(CompletableFuture::completedStage).orElseGet(() -> host.inTime(host.askInside())));
    }

    /** Calls an entity of another shard. The run's own log must be durable. */
    public CompletionStage<EntityAnswer> elsewhere() {
        var direct = DirectCreate.suits(request) ? host.directWrites() : null;
        var owner = host.owner();
        var end = direct == null || owner == null
                ? null
                : owner.incarnation().newEntities().beginDirectWrite(request);
        if (direct != null && end != null) {
            // After a conflict the step asks the actor, which waits for the end.
            return DirectCreate.create(
                            direct,
                            request,
                            host.now(),
                            stored -> CompletableFuture.completedStage(stored)
                                    .thenCompose(host::writeDirectly)
                                    .whenComplete((_, _) -> end.run()),
                            host::ask)
                    .whenComplete((_, _) -> end.run());
        }
        return owner == null ? host.ask(request) : fromOutside(owner, () -> host.ask(request));
    }

    /** Calls an entity of this node for a run of another shard, which may be on another node. {@code actor} asks the entity's actor. */
    public CompletionStage<EntityAnswer> fromOutside(Owner owner, Supplier<CompletionStage<EntityAnswer>> actor) {
        return create(owner)
                .thenCompose(created -> created.map(
                                answer -> host.inTime(owner.incarnation().whenDurable(answer)))
                        .orElseGet(actor));
    }

    /** Whether a step may create its entity without the actor. */
    public static boolean mayCreate(EntityRequest request) {
        return NewEntities.suits(request);
    }

    /** Completes with empty if the step is for the entity's actor, which also deals with a store that fails and with a deployment. */
    private CompletionStage<Optional<EntityAnswer>> create(Owner owner) {
        var reservation = owner.incarnation().newEntities().reserve(request);
        if (reservation == null) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        // Only now, because any later request cancels the reservation.
        var leases = owner.incarnation().leases();
        leases.arrived(request.sender());
        var lease = leases.refusal(request.sender(), host.now());
        if (lease != null) {
            reservation.release();
            return CompletableFuture.completedStage(Optional.of(new EntityAnswer.Stale(lease)));
        }
        var created = new CompletableFuture<Optional<EntityAnswer>>();
        Runnable giveUp = () -> {
            reservation.release();
            created.complete(Optional.empty());
        };
        host.isAbsent(ifCurrent(giveUp, () -> {
            var creation = reservation.decide(owner.writes(), host.now());
            claimAll(
                    creation.claims().iterator(),
                    ifCurrent(giveUp, () -> created.complete(Optional.ofNullable(creation.complete()))));
        }));
        return created;
    }

    private Consumer<Boolean> ifCurrent(Runnable otherwise, Runnable next) {
        return succeeded -> (succeeded && host.isModelCurrent() ? next : otherwise).run();
    }

    private void claimAll(Iterator<Store.Claim> claims, Consumer<Boolean> then) {
        if (!claims.hasNext()) {
            then.accept(true);
            return;
        }
        host.claim(claims.next(), succeeded -> {
            if (succeeded) {
                claimAll(claims, then);
            } else {
                then.accept(false);
            }
        });
    }
}
