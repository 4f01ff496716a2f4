package kontor.sdk;

import kontor.sdk.spi.Code;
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

    /** For the runtime: creates a refusal with one of its own codes. */
    public KontorException(Code code, String message) {
        this(code.id(), message, null);
    }

    /** For the runtime: creates a refusal with one of its own codes, and a cause. */
    public KontorException(Code code, String message, @Nullable Throwable cause) {
        this(code.id(), message, cause);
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
