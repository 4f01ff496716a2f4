package kontor.testkit.memory;

import java.util.Optional;
import java.util.function.Consumer;
import kontor.kernel.entity.EntityState;
import kontor.kernel.port.Store;
import kontor.kernel.where.Filter;

/** The entities with which a store in memory begins. It asks for each when it first needs it. */
public interface Origin {
    /** An empty store. */
    Origin NONE = new Origin() {};

    /** Returns an entity, or {@link EntityState#NONE}. */
    default EntityState entity(String noun, String id) {
        return EntityState.NONE;
    }

    /** Passes on at least the rows that match, except those that it has passed on before. */
    default void rows(String noun, Filter where, Consumer<Store.EntityRow> rows) {}

    /** Returns the id of the entity that has a unique value. */
    default Optional<String> claimant(Store.Claim claim) {
        return Optional.empty();
    }
}
