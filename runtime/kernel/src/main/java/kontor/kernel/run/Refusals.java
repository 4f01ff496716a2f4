package kontor.kernel.run;

import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/** The refusals that no retry can change, and whether each is a run's answer or its failure. */
public final class Refusals {
    private Refusals() {}

    /**
     * Whether the run ends with this refusal at once.
     *
     * @param answers whether a caller waits for the run's answer
     */
    public static boolean areFinal(String code, boolean answers) {
        return switch (Code.fateOf(code)) {
            case OUTAGE, RETRIED -> false;
            case MISSING -> answers;
            case PARTNER, ANSWER, FINAL -> true;
        };
    }

    /** Whether this refusal is the run's answer. Otherwise the run has failed, and needs attention. */
    public static boolean isAnswer(String code, boolean answers) {
        return switch (Code.fateOf(code)) {
            case OUTAGE, RETRIED, FINAL -> false;
            case MISSING, PARTNER -> answers;
            case ANSWER -> true;
        };
    }

    /**
     * Returns the reason for a refusal in words that an outsider may read. Only a rule's own refusal is written for its caller; others quote
     * rows, their owners, or a partner's answer.
     */
    @ApiStatus.Internal
    public static String withoutDetails(String code) {
        if (Code.NO_ENTITY.is(code) || Code.ENTITY_DELETED.is(code)) {
            return "something that the call needs does not exist";
        }
        if (Code.ENTITY_EXISTS.is(code) || Code.VALUE_TAKEN.is(code)) {
            return "an id or a value that must be unique is taken";
        }
        return Code.VALUE_MISFIT.is(code) ? "a value would be outside its limits" : "the business has refused the call";
    }
}
