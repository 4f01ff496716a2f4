package kontor.kernel.port;

import java.io.IOException;
import java.util.Set;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** What the status of a response means for {@code api.fetch}, on a node and in a rehearsal. */
@ApiStatus.Internal
public final class FetchFailures {
    // Timeout, too early, too many requests: the same request may succeed later.
    private static final Set<Integer> TRANSIENT = Set.of(408, 425, 429);

    private FetchFailures() {}

    public static boolean isFailure(int status) {
        return status >= 400;
    }

    /**
     * Returns the refusal (KON-4120) for a status that is a failure.
     *
     * @throws IOException instead, if another attempt may succeed
     */
    public static KontorException refusal(int status, String said, @Nullable String retryAfter) throws IOException {
        if (status >= 500 || TRANSIENT.contains(status)) {
            throw new IOException(said + (retryAfter == null ? "" : " (asks to wait " + retryAfter + ")"));
        }
        return new KontorException(Code.FETCH_REFUSED, said);
    }
}
