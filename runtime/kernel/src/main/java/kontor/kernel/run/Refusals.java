package kontor.kernel.run;

import java.util.Set;

/** Which refusals no further attempt can change, and whether they are a run's answer or its failure. */
public final class Refusals {
    /** The data or a rule says no. */
    private static final Set<String> BY_BUSINESS =
            Set.of("KON-2409", "KON-2410", "KON-2411", "KON-2412", "KON-2422", "KON-2500", "KON-3601", "KON-3607");
    /** A partner says no to what was asked. */
    private static final Set<String> BY_PARTNER = Set.of(
            "KON-4120", "KON-4125", "KON-4213", "KON-4220", "KON-4312", "KON-4313", "KON-4320", "KON-4408", "KON-4410");
    /** What is missing may still come; whoever waits for an answer is told now. */
    private static final Set<String> MISSING = Set.of("KON-2404", "KON-4214");
    /** The code asks for what is never possible, or for an answer that will not come any more. */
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
     * @param answers whether somebody waits for what the run answers
     */
    public static boolean areFinal(String code, boolean answers) {
        return isAnswer(code, answers) || BY_PARTNER.contains(code) || IMPOSSIBLE.contains(code);
    }

    /** Whether a run that ended with this has given its answer; else it has failed, and somebody must look at it. */
    public static boolean isAnswer(String code, boolean answers) {
        return BY_BUSINESS.contains(code) || answers && (BY_PARTNER.contains(code) || MISSING.contains(code));
    }
}
