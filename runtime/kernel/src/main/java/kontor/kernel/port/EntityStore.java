package kontor.kernel.port;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.StepKey;
import kontor.kernel.port.Store.Claim;

/** The part of the {@link Store} for an entity's data outside its log: earlier steps, unique values and embeddings. */
public interface EntityStore extends Erasing {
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
}
