package kontor.kernel.backend;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.port.Store.Claim;

/** The reads with which an entity is verified or rebuilt. */
public interface Histories {
    /** Returns an entity's row, even if the entity is deleted; empty if it never existed. */
    CompletionStage<Optional<EntityState>> entity(String noun, String id);

    /** Returns the id of the entity that has claimed a value. The claim's own id and version are ignored. */
    CompletionStage<Optional<String>> claimant(Claim claim);

    /** Returns the head of an entity's row. A backend that can leave the fields unread does so, because they may be damaged. */
    CompletionStage<Optional<Head>> head(String noun, String id);

    /** Passes an entity's events to a consumer, oldest first, up to the version that its row was read at. */
    CompletionStage<Void> replay(String noun, String id, long version, Consumer<EntityEvent> events);

    /**
     * The version of a row.
     *
     * @param mark any number that the backend needs to {@linkplain EntityRows#replace replace} the row
     */
    record Head(long version, long mark) {}
}
