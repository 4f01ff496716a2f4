package kontor.kernel.entity;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What an entity in memory knows of steps that may have taken effect on it before. A run that is tried again asks again,
 * while the question of its first try may still be on its way: whichever comes second must find what the other did. So a
 * first try is not taken at its word where a later one has been here, or where the entity was not in memory all the time.
 *
 * <p>The times compared here are logical: an event is never dated before its run's start or before the event that precedes it,
 * whatever the clock shows ({@link EntityWrites}).
 */
public final class EarlierTries {
    /** How many retried steps are remembered. */
    private static final int MAX_REMEMBERED = 256;

    /** Steps with events up to this time are not remembered. */
    private Instant known;

    private final Map<Step, Instant> retried = new LinkedHashMap<>();

    private record Step(String run, int step) {}

    /** What is known when the entity has just been loaded: nothing of what was written up to then. */
    public EarlierTries(EntityState loaded) {
        this.known = loaded.updatedAt() == null ? Instant.MIN : loaded.updatedAt();
    }

    /**
     * Whether the step must be looked for in the entity's history before it may take effect.
     *
     * @param state the entity as it stands
     * @param key the step
     * @param first whether the run says that it tries for the first time
     * @param since when the run began
     */
    public boolean mustLook(EntityState state, StepKey key, boolean first, Instant since) {
        if (state.updatedAt() == null || state.updatedAt().isBefore(since)) {
            return false;
        }
        return !first || !known.isBefore(since) || retried.containsKey(new Step(key.run(), key.step()));
    }

    /** Notes that a step has taken effect. */
    public void applied(StepKey key, boolean first, Instant at) {
        if (first) {
            return;
        }
        retried.put(new Step(key.run(), key.step()), at);
        if (retried.size() > MAX_REMEMBERED) {
            var oldest = retried.values().iterator();
            known = oldest.next();
            oldest.remove();
        }
    }
}
