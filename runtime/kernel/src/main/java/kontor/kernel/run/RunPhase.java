package kontor.kernel.run;

import org.jetbrains.annotations.ApiStatus;

/** What a run is doing. It refines the {@link RunState} that the API shows, and {@code Transition} has the ways between the phases. */
@ApiStatus.Internal
public enum RunPhase {
    /** It is ready, and something holds it. */
    QUEUED(RunState.RUNNING),
    /** It waits at a gate of flow control. */
    GATED(RunState.WAITING),
    /** Its body may be at work. Only a run in this phase can be interrupted. */
    EXECUTING(RunState.RUNNING),
    SLEEPING(RunState.SLEEPING),
    /** It waits for a message, an answer, its rows or its branches. */
    WAITING(RunState.WAITING),
    RETRYING(RunState.RETRYING),
    /** It is a branch or row that has its result, and its parent may still compensate it. */
    AWAITING_PARENT(RunState.WAITING),
    BLOCKED(RunState.BLOCKED),
    COMPLETED(RunState.COMPLETED),
    FAILED(RunState.FAILED),
    REFUSED(RunState.REFUSED),
    CANCELLED(RunState.CANCELLED);

    private final RunState state;

    RunPhase(RunState state) {
        this.state = state;
    }

    public RunState state() {
        return state;
    }

    /** Returns the phase of a run of which only the state is known. */
    public static RunPhase of(RunState state) {
        return switch (state) {
            case RUNNING -> EXECUTING;
            case SLEEPING -> SLEEPING;
            case WAITING -> WAITING;
            case BLOCKED -> BLOCKED;
            case RETRYING -> RETRYING;
            case COMPLETED -> COMPLETED;
            case FAILED -> FAILED;
            case REFUSED -> REFUSED;
            case CANCELLED -> CANCELLED;
        };
    }
}
