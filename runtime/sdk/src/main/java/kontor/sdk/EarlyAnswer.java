package kontor.sdk;

/**
 * Ends an answering rule with an answer, from wherever it is thrown. The run completes; it does not fail. If the rule
 * is not one that answers, the run is refused (KON-2401).
 */
public final class EarlyAnswer extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final transient Object answer;

    /** Creates an exception that ends the rule with this answer. */
    public EarlyAnswer(Object answer) {
        super("answered early: " + answer, null, false, false);
        this.answer = answer;
    }

    /** Returns the answer. */
    public Object answer() {
        return answer;
    }
}
