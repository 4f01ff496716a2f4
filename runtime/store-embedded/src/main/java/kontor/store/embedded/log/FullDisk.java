package kontor.store.embedded.log;

import java.util.concurrent.TimeUnit;
import kontor.kernel.port.Store;
import kontor.sdk.KontorException;
import kontor.store.embedded.sqlite.DiskErrors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteException;

/**
 * Handles a full disk. A write that finds no space is rolled back and refused with KON-3505, and the disk then counts as full for a short
 * time. Unlike any other I/O failure, this does not stop the {@link LogWriter}: reads still work, and writes succeed again once there is
 * space.
 */
final class FullDisk {
    private static final Logger LOG = LoggerFactory.getLogger(FullDisk.class);

    /** How long the disk counts as full: longer than the delay after which shards retry their writes. */
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private record Failure(KontorException refusal, long nanos) {}

    private volatile @Nullable Failure last;

    static boolean explains(Throwable failure) {
        return failure instanceof LogFile.DiskFullException || DiskErrors.isFailedWrite(failure);
    }

    /** Records a write that found no space, and returns its refusal. */
    KontorException record(Throwable failure) {
        var refusal = new KontorException(
                Store.DISK_FULL,
                "the disk of the data folder is full, or takes no writes ("
                        + (failure instanceof SQLiteException sqlite
                                ? sqlite.getResultCode().name()
                                : failure.getMessage())
                        + "); make room, and the node continues by itself. Then send the same again under the same id");
        if (refusal() == null) {
            LOG.error("{}: {}", refusal.code(), refusal.getMessage());
        }
        last = new Failure(refusal, System.nanoTime());
        return refusal;
    }

    /** Returns the refusal for writes, or null while the disk has space. */
    @Nullable
    KontorException refusal() {
        var failure = last;
        return failure != null && System.nanoTime() - failure.nanos() < EXPIRY_NANOS ? failure.refusal() : null;
    }
}
