package kontor.kernel.run;

import java.util.Set;

/** The refusals that no retry can change, and whether each is a run's answer or its failure. */
public final class Refusals {
    /** Refused by the data or by a rule. */
    private static final Set<String> BY_BUSINESS =
            Set.of("KON-2409", "KON-2410", "KON-2411", "KON-2412", "KON-2422", "KON-2500", "KON-3601", "KON-3607");
    /** Refused by a partner. */
    private static final Set<String> BY_PARTNER = Set.of(
            "KON-4120", "KON-4125", "KON-4213", "KON-4220", "KON-4312", "KON-4313", "KON-4320", "KON-4408", "KON-4410");
    /** The missing thing may still appear, but a caller that waits for an answer is told now. */
    private static final Set<String> MISSING = Set.of("KON-2404", "KON-4214");
    /** The code requests something impossible, or an answer that will never come. */
    private static final Set<String> IMPOSSIBLE = Set.of(
            "KON-2301",
            "KON-2401",
            "KON-2413",
            "KON-2414",
            "KON-2464",
            "KON-2465",
            "KON-2466",
            "KON-2467",
            "KON-2468",
            "KON-2501",
            "KON-3013",
            "KON-3413",
            "KON-3414",
            "KON-3415",
            "KON-3430",
            "KON-3431",
            "KON-3605",
            "KON-3606");

    private Refusals() {}

    /**
     * Whether the run ends with this refusal at once.
     *
     * @param answers whether a caller waits for the run's answer
     */
    public static boolean areFinal(String code, boolean answers) {
        return isAnswer(code, answers) || BY_PARTNER.contains(code) || IMPOSSIBLE.contains(code);
    }

    /** Whether this refusal is the run's answer. Otherwise the run has failed, and needs attention. */
    public static boolean isAnswer(String code, boolean answers) {
        return BY_BUSINESS.contains(code) || answers && (BY_PARTNER.contains(code) || MISSING.contains(code));
    }
}
