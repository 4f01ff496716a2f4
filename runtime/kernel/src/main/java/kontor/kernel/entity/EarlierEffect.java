package kontor.kernel.entity;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.model.Equivalence;
import kontor.kernel.model.Translation;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.sdk.spi.Code;

/** Finds out from an entity's history whether a retried step has taken effect, and what its answer was. */
final class EarlierEffect {
    private EarlierEffect() {}

    /**
     * Returns the step's earlier answer; empty if the step has not changed the entity. {@code state} is the entity's
     * current state.
     */
    static CompletionStage<Optional<EntityAnswer>> find(Store store, EntityRequest request, EntityState state) {
        return store.applied(request.noun().name(), request.id(), request.key(), request.since())
                .thenCompose(found -> {
                    if (found.isEmpty()) {
                        return refusalAfterPurge(store, request, state);
                    }
                    var event = found.get();
                    if (event.version() == state.version() && event.key().equals(request.key())) {
                        return CompletableFuture.completedStage(Optional.of(EntityWrites.done(state)));
                    }
                    return new PastState(store, request.noun(), request.id())
                            .at(event.version() - 1)
                            .thenApply(before -> Optional.of(answer(request, before, event)));
                });
    }

    /** Refuses a step of a run from before a purge if it would bring the entity back, or write the one that now has its id. */
    static CompletionStage<Optional<EntityAnswer>> refusalAfterPurge(
            Store store, EntityRequest request, EntityState state) {
        var asked = new Entities.Asked(request.key(), null, request.since());
        boolean isAtRisk = Tombstone.is(state)
                ? Entities.decide(request.noun(), request.id(), state, request.command(), asked)
                        instanceof Decision.Happens
                : mayHaveReplacedAnother(state, request.since());
        if (!isAtRisk) {
            return CompletableFuture.completedStage(Optional.empty());
        }
        return store.history(request.noun().name(), request.id(), 0, 1)
                .thenApply(events -> events.stream()
                        .filter(first -> Tombstone.of(first) == Tombstone.BARRING
                                && !first.time().isBefore(request.since()))
                        .findFirst()
                        .map(purge -> new EntityAnswer.Refused(
                                Code.ENTITY_PURGED,
                                request.noun().name() + " '" + request.id() + "' was purged at " + purge.time()
                                        + ", after this run began, so the run cannot write it; cancel the run, or send a new message",
                                List.of())));
    }

    /** Whether an entity was created since an instant, and has enough versions for an earlier creation and a purge. */
    static boolean mayHaveReplacedAnother(EntityState state, Instant since) {
        return state.version() > 2 && state.createdAt() instanceof Instant created && !created.isBefore(since);
    }

    private static EntityAnswer answer(EntityRequest request, EntityState before, EntityEvent event) {
        if (event.key().equals(request.key()) || hasSameEffect(request, before, event)) {
            return EntityWrites.done(Entities.evolve(request.noun(), before, event));
        }
        return new EntityAnswer.Refused(
                Code.STEP_APPLIED_DIFFERENTLY,
                "step " + event.key().step() + " of this run has changed "
                        + request.noun().name() + " '" + request.id() + "' already (version " + event.version()
                        + "), and now asks for something else: the code changed under the run; put the"
                        + " old code back and retry, or cancel the run",
                List.of());
    }

    // The event has only the hash of the request's text, and another JVM may write an equal request differently.
    private static boolean hasSameEffect(EntityRequest request, EntityState before, EntityEvent event) {
        var asked = new Entities.Asked(event.key(), event.cause(), event.time());
        return Entities.decide(request.noun(), request.id(), before, request.command(), asked)
                        instanceof Decision.Happens(var again, var _)
                && again.kind() == event.kind()
                && Equivalence.test(
                        again.change(), Translation.members(request.noun().shape(), event.change()));
    }
}
