package kontor.kernel.flow;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * What keeps a run that is ready from executing.
 *
 * @param behind the run that has the turn or a permit which this one needs, if that is known
 * @param job the job that is about to cancel it
 */
@ApiStatus.Internal
public record Hold(
        Reason reason, @Nullable String behind, @Nullable String job) {
    /** The reasons, in the order in which they are tested. */
    public enum Reason {
        GATE("it waits for a permit of flow control"),
        RULE_PAUSE("its rule is paused"),
        NODE_PAUSE("the node is paused"),
        STALE_PAUSES("its node cannot read from the store which rules are paused"),
        CANCELLATION("a job is about to cancel it"),
        RATE("its rule was resumed with a rate"),
        TURN("another run for its subject has the turn"),
        MEMORY("the runs of its rule use all of their memory"),
        PACE("many runs have become ready at once, and they continue a few at a time"),
        TRANSACTION("a transaction of its previous attempt is being applied");

        private final String description;

        Reason(String description) {
            this.description = description;
        }

        public String description() {
            return description;
        }
    }

    public static Hold by(Reason reason) {
        return new Hold(reason, null, null);
    }
}
