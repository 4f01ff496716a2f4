package kontor.store.content;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.HistorySource;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.file.FileIds;
import kontor.kernel.model.Erased;
import kontor.kernel.port.Queries;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/**
 * A stored thing that mentions a file, and that the store deletes or erases some day.
 *
 * @param scope the source of a message, or the noun of an entity
 */
record Holder(Kind kind, String scope, String id) {
    /** Begins the scope of a history. Earlier versions refuse another kind, and never give up a holder that is under way. */
    private static final String HISTORY = "history of ";

    /** Stands for more runs and messages than an entry lists. */
    static final Holder UNLISTED = new Holder(Kind.UNDERWAY, "unlisted runs and messages", "");

    enum Kind {
        /** A message that is delayed, or in an outbox. It becomes {@link #MESSAGE} when it is accepted. */
        UNDERWAY,
        MESSAGE,
        RUN,
        /** A delivery, a task or an event: copies, which are erased with their person. */
        COPY
    }

    static Holder ofHistory(String noun, String id) {
        return new Holder(Kind.UNDERWAY, HISTORY + noun, id);
    }

    boolean namesEntity() {
        return kind == Kind.COPY || isHistory();
    }

    boolean isHistory() {
        return kind == Kind.UNDERWAY && scope.startsWith(HISTORY);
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
    boolean isIn(Queries store, String file) {
        return switch (kind) {
            case UNDERWAY -> !namesEntity() || isInHistory(store, file);
            case MESSAGE -> await(store.message(scope, id)).isPresent();
            case RUN -> await(store.run(id)).isPresent();
            case COPY ->
                await(store.entity(scope, id))
                        .filter(entity -> !Tombstone.is(entity))
                        .map(EntityState::state)
                        .filter(state -> state.valueStream().noneMatch(value -> Erased.TEXT.equals(value.textValue())))
                        .isPresent();
        };
    }

    private boolean isInHistory(Queries store, String file) {
        try {
            return HistorySource.events(
                            after -> await(store.history(scope.substring(HISTORY.length()), id, after, Parallel.PAGE)))
                    .anyMatch(event -> FileIds.mentioned(event.change()).contains(file));
        } catch (KontorException e) {
            // A later release may have that noun again.
            if (Code.NOUN_NOT_IN_STORE.is(e.code())) {
                return true;
            }
            throw e;
        }
    }
}
