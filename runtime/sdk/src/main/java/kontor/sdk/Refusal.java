package kontor.sdk;

/**
 * A rule's own refusal, created by {@link Do#refuse}. It is final: the run is not retried. The sender of a command
 * receives it as an exception.
 */
public final class Refusal extends KontorException {
    private static final long serialVersionUID = 1L;

    /** Creates a refusal. The reason should be written for people. */
    public Refusal(String reason) {
        super("KON-2500", reason);
    }
}
