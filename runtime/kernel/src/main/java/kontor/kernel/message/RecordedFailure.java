package kontor.kernel.message;

import kontor.sdk.KontorException;
import org.jetbrains.annotations.ApiStatus;

/** The recorded failure of a step, as its rule sees it. If the rule does not catch it, the run fails with the step's stack trace. */
@ApiStatus.Internal
public final class RecordedFailure extends KontorException {
    private static final long serialVersionUID = 1L;

    private final String stackTrace;

    RecordedFailure(String code, String message, String stackTrace) {
        super(code, message);
        this.stackTrace = stackTrace;
    }

    public String stackTrace() {
        return stackTrace;
    }
}
