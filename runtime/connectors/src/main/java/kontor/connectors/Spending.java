package kontor.connectors;

import java.io.IOException;
import java.time.Instant;
import kontor.kernel.port.CallAttempt;
import kontor.sdk.KontorException;

/** Carries out an operation that spends money, so that an unknown outcome never looks like a refusal. */
public final class Spending {
    private Spending() {}

    /** The operation. It reports to the attempt before and after each request that may take effect. */
    @FunctionalInterface
    public interface Operation<T> {
        /** Returns the provider's answer. */
        T apply(CallAttempt attempt) throws IOException;
    }

    /**
     * Returns the operation's answer. While an earlier attempt may have taken effect, a refusal of this one proves nothing: a
     * revoked key or a deleted customer does not undo a charge. The rule does not get to see it, and the run is retried.
     *
     * @param provider the provider's name
     * @param key the step's idempotency key
     */
    public static <T> T once(String provider, String key, Operation<T> operation) throws IOException {
        var attempt = CallAttempt.CURRENT.isBound() ? CallAttempt.CURRENT.get() : first(key);
        attempt.report(attempt.doubt());
        try {
            return operation.apply(attempt);
        } catch (KontorException e) {
            if (attempt.inherited().isOpen() && attempt.doubt().isOpen()) {
                throw unknown(provider, attempt, e.toString(), e);
            }
            throw e;
        } catch (IOException e) {
            throw attempt.doubt().isOpen() ? unknown(provider, attempt, String.valueOf(e.getMessage()), e) : e;
        }
    }

    private static CallAttempt first(String key) {
        var now = Instant.now();
        return new CallAttempt(key, new CallAttempt.Times(now, now, now), null, null);
    }

    // The advice comes first, because a run's error is cut to a length.
    private static IOException unknown(String provider, CallAttempt attempt, String reason, Exception cause) {
        return new IOException(
                "the outcome is unknown: look for " + attempt.doubt().step() + " at " + provider
                        + " before you retry the failed run, which may pay again; " + reason,
                cause);
    }
}
