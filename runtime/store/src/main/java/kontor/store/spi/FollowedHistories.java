package kontor.store.spi;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.HistoryCheckpoint;
import kontor.store.journal.JournalStore.EntityId;
import org.jspecify.annotations.Nullable;

/** Folds the writes of long histories as they pass, so that only the first checkpoint of each needs reads. */
final class FollowedHistories {
    private static final int MOST = 10_000;

    /** The fold of the events after the version {@code since}. */
    private record Fold(long since, HistoryCheckpoint reached) {}

    private final Map<EntityId, Fold> folds = new ConcurrentHashMap<>();

    /** Notes a durable event. Returns its checkpoint, or null if earlier events are unknown. */
    @Nullable
    HistoryCheckpoint after(EntityId entity, EntityEvent event) {
        boolean begins = event.version() % HistoryCheckpoint.INTERVAL == 0;
        if (begins && folds.size() > MOST) {
            folds.clear();
        }
        var fold = folds.compute(entity, (_, known) -> {
            if (known != null && known.reached.version() + 1 == event.version()) {
                return new Fold(known.since, known.reached.after(event));
            }
            return begins ? new Fold(event.version(), HistoryCheckpoint.START.after(event)) : null;
        });
        return fold != null && fold.since == 0 ? fold.reached : null;
    }

    /** Adds what a checkpoint says about the events before those that have passed. */
    void complete(EntityId entity, HistoryCheckpoint stored) {
        folds.computeIfPresent(
                entity,
                (_, fold) -> fold.since <= stored.version() && stored.version() <= fold.reached.version()
                        ? new Fold(0, fold.reached.onTopOf(stored))
                        : fold);
    }
}
