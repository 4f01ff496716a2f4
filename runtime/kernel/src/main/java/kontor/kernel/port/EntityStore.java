package kontor.kernel.port;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Store.Claim;
import kontor.sdk.spi.Code;

/** The part of the {@link Store} for an entity's data outside its log: earlier steps, unique values and embeddings. */
public interface EntityStore {
    /** Finds a step's event in an entity's history, searching the events at or after an instant. */
    CompletionStage<Optional<EntityEvent>> applied(String noun, String id, StepKey key, Instant since);

    /**
     * Claims a value of a unique field for an entity, durably and under any concurrency. Returns empty if the entity
     * now holds the value (or already did), and otherwise the id of the entity that holds it. The store does not know
     * whether that entity uses the value: see {@link kontor.kernel.entity.UniqueValues}.
     */
    CompletionStage<Optional<String>> claim(Claim claim);

    /** Releases a claimed value. Does nothing if another entity holds it, or this one holds it for a later version. */
    CompletionStage<Void> release(Claim claim);

    /**
     * Stores the embedding of an entity's searchable text as of a version. A version older than the stored one is
     * ignored, and so is an entity that does not exist; a deleted entity loses its embedding. An empty or zero vector
     * excludes the entity from searches. Refused with KON-3013 if the vector is invalid.
     */
    CompletionStage<Void> embed(String noun, String id, long version, float[] vector);

    /**
     * Destroys the key of a person, permanently and on every node. The call is idempotent. The outcome is a refusal if
     * nothing of the person is stored (KON-2404), if the noun is not a person (KON-3606), or if values remain that were
     * never encrypted (KON-3605).
     */
    default CompletionStage<Outcome> forget(String noun, String id) {
        return CompletableFuture.completedStage(new Outcome.Refused(
                Code.NO_PERSONAL_DATA, "this store keeps no keys of persons, so nothing was forgotten"));
    }

    /** Whether a {@linkplain kontor.kernel.personal.Persons person} is forgotten. */
    default CompletionStage<Boolean> isForgotten(String person) {
        return CompletableFuture.completedStage(false);
    }

    /**
     * Returns a counter that increases when personal data is erased. An entity with such data that was loaded earlier
     * must be reloaded.
     */
    default long erasures() {
        return 0;
    }
}
