package kontor.kernel.run;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** How the attempt before a run's next one has ended. The names are stored. */
@ApiStatus.Internal
public enum PreviousAttempt {
    /** The run has not begun. */
    NONE,
    /** It gave up its thread between two steps, and attempted none that is not recorded. */
    SUSPENDED,
    /** It failed, and recorded its steps. */
    FAILED,
    /** It was cut off, so a step may have taken effect without being recorded. */
    INTERRUPTED;

    /** Whether no unrecorded step has been attempted. */
    public boolean isClean() {
        return this == NONE || this == SUSPENDED;
    }

    /** Returns the word for it in the row of a run at a gate, which earlier versions read too. */
    public String wordAtGate() {
        return switch (this) {
            case NONE, SUSPENDED -> "FIRST";
            case FAILED -> "RETRY";
            case INTERRUPTED -> "INTERRUPTED";
        };
    }

    /** Reads such a word. {@code stored} is the value in the run's record, which alone says whether the run has begun. */
    public static PreviousAttempt atGate(String word, @Nullable PreviousAttempt stored) {
        return switch (word) {
            case "FIRST" -> stored == NONE ? NONE : SUSPENDED;
            case "RETRY" -> FAILED;
            default -> INTERRUPTED;
        };
    }
}
