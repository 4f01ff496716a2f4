package kontor.sdk;

import org.jspecify.annotations.Nullable;

/** A refusal with a stable code. The message states what was given, what was expected, and what to do. */
public class KontorException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final String code;

    /** Creates a refusal with a code from {@code docs/errors.md}, such as {@code KON-2404}. */
    public KontorException(String code, String message) {
        this(code, message, null);
    }

    /** Creates a refusal with a cause. */
    public KontorException(String code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /** Returns the stable code, such as {@code KON-2404}. */
    public final String code() {
        return code;
    }

    @Override
    public String toString() {
        return code + " " + getMessage();
    }
}
