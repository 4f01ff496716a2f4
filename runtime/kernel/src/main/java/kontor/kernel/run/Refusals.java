package kontor.kernel.run;

import kontor.sdk.spi.Code;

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
}
