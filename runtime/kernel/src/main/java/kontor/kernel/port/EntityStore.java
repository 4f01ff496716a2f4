package kontor.kernel.port;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Store.Claim;

/** The part of the {@link Store} for what an entity keeps beside its log: earlier steps, unique values and vectors. */
public interface EntityStore {
    /** A step's event in an entity's history, looked for among events at or after an instant. */
    CompletionStage<Optional<EntityEvent>> applied(String noun, String id, StepKey key, Instant since);

    /**
     * Claims a value of a unique field for an entity, durably and under any concurrency: empty when it is the entity's
     * now (or was already), else the id of the entity that has it. Whether that one makes use of it is not for the store to
     * know: see {@link kontor.kernel.entity.UniqueValues}.
     */
    CompletionStage<Optional<String>> claim(Claim claim);

    /** Sets a claimed value free; nothing happens when another entity has it, or this one for a later version. */
    CompletionStage<Void> release(Claim claim);

    /**
     * Keeps the meaning of an entity's searchable text as of a version. An older version than the kept one is ignored, and
     * so is an entity that is not there; a deleted one has no meaning any more. An empty vector, or one without a direction,
     * says nothing: with it the entity is not found. Refused with KON-3013 for what is no vector.
     */
    CompletionStage<Void> embed(String noun, String id, long version, float[] vector);

    /**
     * Destroys the key of a person, for good and on every node; may be repeated. The outcome is a refusal where nothing of the person is
     * stored (KON-2404), where the noun is no person (KON-3606), and where values remain that were never encrypted (KON-3605).
     */
    default CompletionStage<Outcome> forget(String noun, String id) {
        return CompletableFuture.completedStage(
                new Outcome.Refused("KON-3606", "this store keeps no keys of persons, so nothing was forgotten"));
    }

    /** Whether a {@linkplain kontor.kernel.personal.Persons person} is forgotten. */
    default CompletionStage<Boolean> isForgotten(String person) {
        return CompletableFuture.completedStage(false);
    }

    /** A number that grows when personal data is erased. An entity with such data that was loaded before must be loaded again. */
    default long erasures() {
        return 0;
    }
}
