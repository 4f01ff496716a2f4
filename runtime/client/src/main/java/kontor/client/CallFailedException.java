package kontor.client;

import java.io.Serializable;
import java.util.List;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** A call was refused, or had no answer in time. Its {@link #code} is the node's, or the client's own. */
public final class CallFailedException extends KontorException {
    private static final long serialVersionUID = 1L;

    private final int status;
    private final List<Problem> problems;
    private final boolean undecided;

    /**
     * An invalid part of a request.
     *
     * @param pointer its place in the payload, such as {@code /items/0/quantity}
     * @param detail the cause
     */
    public record Problem(String pointer, String detail) implements Serializable {}

    CallFailedException(
            String code,
            String message,
            int status,
            List<Problem> problems,
            boolean undecided,
            @Nullable Throwable cause) {
        super(code, message, cause);
        this.status = status;
        this.problems = List.copyOf(problems);
        this.undecided = undecided;
    }

    /** The HTTP status of the last answer; 0 if there was none. */
    public int status() {
        return status;
    }

    /** The invalid parts of the request, if the node has named any. */
    public List<Problem> problems() {
        return problems;
    }

    /**
     * Whether the message may have been accepted all the same. Sending it again with the same key finds that out, and
     * never sends it twice.
     */
    public boolean isUndecided() {
        return undecided;
    }
}
