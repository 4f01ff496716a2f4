package kontor.sdk;

import kontor.sdk.spi.Code;

/**
 * A rule's own refusal, created by {@link Do#refuse}. It is final: the run is not retried. The sender of a command
 * receives it as an exception.
 */
public final class Refusal extends KontorException {
    private static final long serialVersionUID = 1L;

    /** Creates a refusal. The reason should be written for people. */
    public Refusal(String reason) {
        super(Code.REFUSED_BY_RULE, reason);
    }
}
