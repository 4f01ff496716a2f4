package kontor.node.whatif;

import org.jspecify.annotations.Nullable;

/**
 * How the input of a run, or the message that a step sends, relates to production.
 *
 * @param isAffected whether the edit has reached it, so that whatever follows differently is a difference
 * @param isShifted whether the edit has moved it in time, so that the recorded times do not hold
 * @param doubt the reason why it differs without the edit; null if there is none
 */
record Standing(
        boolean isAffected, boolean isShifted, @Nullable Reason doubt) {
    static final Standing SAME = new Standing(false, false, null);

    Standing affected() {
        return new Standing(true, isShifted, doubt);
    }

    Standing shifted() {
        return new Standing(true, true, doubt);
    }

    Standing doubted(Reason reason) {
        return new Standing(isAffected, isShifted, doubt == null ? reason : doubt);
    }

    /** Returns the standing of a message that this run sends as in production. */
    Standing passedOn() {
        return new Standing(false, isShifted, null);
    }
}
