package kontor.kernel.shard.core;

import static kontor.kernel.run.RunPhase.AWAITING_PARENT;
import static kontor.kernel.run.RunPhase.BLOCKED;
import static kontor.kernel.run.RunPhase.CANCELLED;
import static kontor.kernel.run.RunPhase.COMPLETED;
import static kontor.kernel.run.RunPhase.EXECUTING;
import static kontor.kernel.run.RunPhase.FAILED;
import static kontor.kernel.run.RunPhase.GATED;
import static kontor.kernel.run.RunPhase.QUEUED;
import static kontor.kernel.run.RunPhase.REFUSED;
import static kontor.kernel.run.RunPhase.RETRYING;
import static kontor.kernel.run.RunPhase.SLEEPING;
import static kontor.kernel.run.RunPhase.WAITING;

import java.util.EnumSet;
import java.util.Set;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import org.jspecify.annotations.Nullable;

/**
 * The table of a run's life: each way to change its phase, with the phase that follows and those in which it applies.
 *
 * <p>A run is accepted as {@code EXECUTING}, or as {@code BLOCKED} if its rule is gone. If something holds it, it is queued in the same
 * record, so a run that starts at once needs no further event. The members of a batch only mirror the state of its leader.
 */
public enum Transition {
    /** Nothing holds it any longer. This precedes its first effect in the shard's log. */
    START(EXECUTING, from(QUEUED)),
    /** Something holds a run that was accepted, has reached the end of a step, or was recovered. */
    HOLD(QUEUED, from(EXECUTING)),
    ENTER_GATE(GATED, from(QUEUED, EXECUTING)),
    ADMIT(QUEUED, from(GATED)),

    SLEEP(SLEEPING, from(EXECUTING)),
    WAIT(WAITING, from(EXECUTING)),
    BACK_OFF(RETRYING, from(EXECUTING)),
    AWAIT_PARENT(AWAITING_PARENT, from(EXECUTING, AWAITING_PARENT)),
    BLOCK(BLOCKED, from(QUEUED, EXECUTING)),

    /** Its time has come, or an operator has woken it. */
    WAKE(QUEUED, from(SLEEPING, WAITING, RETRYING)),
    ANSWER(QUEUED, from(WAITING)),
    /** A deployment or a restart may have brought its code. */
    UNBLOCK(QUEUED, from(BLOCKED)),
    RETRY(QUEUED, from(BLOCKED, RETRYING, FAILED, REFUSED)),
    COMPENSATE(QUEUED, EnumSet.complementOf(EnumSet.of(REFUSED))),
    /** An operator moves it to the newest code, and it stays in its phase. */
    FOLLOW_NEWEST(null, from(QUEUED, GATED, SLEEPING, WAITING, AWAITING_PARENT)),

    COMPLETE(COMPLETED, from(EXECUTING, GATED, AWAITING_PARENT)),
    FAIL(FAILED, from(EXECUTING, GATED)),
    REFUSE(REFUSED, from(EXECUTING)),
    CANCEL(CANCELLED, from(QUEUED, GATED, EXECUTING, SLEEPING, WAITING, RETRYING, AWAITING_PARENT, BLOCKED, FAILED)),
    /** An operator takes a message out of a batch that was refused. */
    LEAVE_BATCH(CANCELLED, from(REFUSED));

    private final @Nullable RunPhase target;

    @SuppressWarnings("ImmutableEnumChecker") // It is never changed.
    private final Set<RunPhase> sources;

    Transition(@Nullable RunPhase target, Set<RunPhase> sources) {
        this.target = target;
        this.sources = sources;
    }

    private static Set<RunPhase> from(RunPhase first, RunPhase... more) {
        return EnumSet.of(first, more);
    }

    public boolean appliesTo(RunPhase phase) {
        return sources.contains(phase);
    }

    /** Returns the phase that follows one in which it applies. */
    public RunPhase after(RunPhase phase) {
        return target == null ? phase : target;
    }

    /**
     * Returns a run in its next phase, without a timer or an end.
     *
     * @param previous how its last attempt ended, if it becomes {@code QUEUED} or {@code GATED}
     */
    public RunRecord apply(RunRecord run, @Nullable PreviousAttempt previous) {
        // Tests and simulators enforce the table. On a node, an exception would only restart the shard again and again.
        assert appliesTo(run.phase()) : this + " does not apply to " + run.phase() + ": " + run;
        assert (previous != null) == (target == QUEUED || target == GATED) : this + " after " + previous;
        return target == null ? run : run.in(target.state()).queuedAfter(previous);
    }
}
