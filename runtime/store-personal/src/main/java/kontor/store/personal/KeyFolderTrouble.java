package kontor.store.personal;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last failure to change a key folder. It ends by itself, even that of an fsync: each file is written whole, and the next attempt writes
 * and syncs it again.
 */
final class KeyFolderTrouble {
    private static final Logger LOG = LoggerFactory.getLogger(KeyFolderTrouble.class);

    /** How long a failure is reported: longer than the delay after which shards retry their writes. */
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Failure(String reason, long nanos) {}

    private volatile @Nullable Failure last;

    /** Records a failed change, and returns its refusal: KON-3505 if there was no space, so that the write waits for it. */
    KontorException record(Path folder, KontorException failure) {
        var refusal = lacksSpace(failure.getCause())
                ? new KontorException(
                        Code.DISK_FULL,
                        "the disk of the key folder " + folder
                                + " is full; make room, and the node continues by itself. Then send the same again under the same id",
                        failure.getCause())
                : failure;
        var reason = refusal.code() + ": " + refusal.getMessage();
        if (reason() == null) {
            LOG.error("{}", reason);
        }
        last = new Failure(reason, System.nanoTime());
        return refusal;
    }

    // Java has only the system's text for these errors.
    private static boolean lacksSpace(@Nullable Throwable cause) {
        var text = String.valueOf(cause);
        return Stream.of("No space left", "quota exceeded", "File too large").anyMatch(text::contains);
    }

    /** Returns why keys cannot be written, or null if none has failed lately. */
    @Nullable
    String reason() {
        var failure = last;
        return failure != null && System.nanoTime() - failure.nanos() < EXPIRY_NANOS ? failure.reason() : null;
    }
}
