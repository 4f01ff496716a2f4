package kontor.node.whatif;

import org.jspecify.annotations.Nullable;

/**
 * How the input of a run, or the message that a step sends, relates to production.
 *
 * @param isAffected whether the edit has reached it, so that whatever follows differently is a difference
 * @param isShifted whether the edit has moved it in time, so that the recorded times do not hold
 * @param isGuess whether it may rest on an answer that production has not given for it
 * @param doubt the reason why it differs without the edit; null if there is none
 */
record Standing(
        boolean isAffected,
        boolean isShifted,
        boolean isGuess,
        @Nullable Reason doubt) {
    static final Standing SAME = new Standing(false, false, false, null);

    Standing affected() {
        return new Standing(true, isShifted, isGuess, doubt);
    }

    Standing shifted() {
        return new Standing(true, true, isGuess, doubt);
    }

    Standing guessed() {
        return new Standing(isAffected, isShifted, true, doubt);
    }

    Standing doubted(Reason reason) {
        return new Standing(isAffected, isShifted, isGuess, doubt == null ? reason : doubt);
    }

    /** Returns the standing of a message that this run sends as in production. */
    Standing passedOn() {
        return new Standing(false, isShifted, isGuess, null);
    }
}
