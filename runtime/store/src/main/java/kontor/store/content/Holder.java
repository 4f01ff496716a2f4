package kontor.store.content;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.Erased;
import kontor.kernel.port.Queries;

/**
 * A stored thing that mentions a file, and that the store deletes or erases some day.
 *
 * @param scope the source of a message, or the noun of an entity
 */
record Holder(Kind kind, String scope, String id) {
    enum Kind {
        /** A message that is delayed, or in an outbox. It becomes {@link #MESSAGE} when it is accepted. */
        UNDERWAY,
        MESSAGE,
        RUN,
        /** A delivery, a task or an event: copies, which are erased with their person. */
        COPY
    }

    void addTo(List<Holder> holders) {
        if (kind == Kind.MESSAGE) {
            holders.remove(new Holder(Kind.UNDERWAY, scope, id));
        }
        var isAccepted = kind == Kind.UNDERWAY && holders.contains(new Holder(Kind.MESSAGE, scope, id));
        if (!isAccepted && !holders.contains(this)) {
            holders.add(this);
        }
    }

    /** Whether it is still there, in a store that decrypts. Blocks. */
    boolean isIn(Queries store) {
        return switch (kind) {
            case UNDERWAY -> true;
            case MESSAGE -> await(store.message(scope, id)).isPresent();
            case RUN -> await(store.run(id)).isPresent();
            case COPY ->
                await(store.entity(scope, id))
                        .map(EntityState::state)
                        .filter(state -> state.valueStream().anyMatch(value -> Erased.TEXT.equals(value.textValue())))
                        .isEmpty();
        };
    }
}
