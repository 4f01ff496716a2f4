package kontor.store.personal;

import java.util.concurrent.TimeUnit;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last failure to change a key. It ends by itself, even that of an fsync: each key is written whole, and the next attempt writes
 * and syncs it again.
 */
final class KeyTrouble {
    private static final Logger LOG = LoggerFactory.getLogger(KeyTrouble.class);

    /** How long a failure is reported: longer than the delay after which shards retry their writes. */
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Failure(String reason, long nanos) {}

    private volatile @Nullable Failure last;

    void record(KontorException refusal) {
        var reason = refusal.code() + ": " + refusal.getMessage();
        if (reason() == null) {
            LOG.error("{}", reason);
        }
        last = new Failure(reason, System.nanoTime());
    }

    /** Returns why keys cannot be written, or null if none has failed lately. */
    @Nullable
    String reason() {
        var failure = last;
        return failure != null && System.nanoTime() - failure.nanos() < EXPIRY_NANOS ? failure.reason() : null;
    }
}
