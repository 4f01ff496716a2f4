package kontor.kernel.run;

import java.util.Locale;

/** The state of a run. {@link kontor.kernel.shard.RunLifecycle} has the transitions. */
public enum RunState {
    RUNNING,
    SLEEPING,
    WAITING,
    BLOCKED,
    RETRYING,
    COMPLETED,
    FAILED,
    /** Ended with a refusal: the data, a rule or a partner said no, and that is the answer. */
    REFUSED,
    CANCELLED;

    /** Whether the run has ended, and will not continue by itself. */
    public boolean ended() {
        return switch (this) {
            case COMPLETED, FAILED, REFUSED, CANCELLED -> true;
            case RUNNING, SLEEPING, WAITING, BLOCKED, RETRYING -> false;
        };
    }

    /** The word on the wire. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
