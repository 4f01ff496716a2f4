package kontor.store.embedded.log;

import java.util.Set;
import java.util.concurrent.TimeUnit;
import kontor.kernel.port.Store;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Whether the disk is full: it counts as full for a short time after each write that found no room. */
final class FullDisk {
    private static final Logger LOG = LoggerFactory.getLogger(FullDisk.class);

    /** Longer than the pause after which shards repeat their writes. */
    private static final long EXPIRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** No space, a quota, or a limit on the size of files. A failed fsync is none of them: nobody knows what it has left on the disk. */
    private static final Set<SQLiteErrorCode> DISK_FULL_CODES = Set.of(
            SQLiteErrorCode.SQLITE_FULL, SQLiteErrorCode.SQLITE_IOERR_WRITE, SQLiteErrorCode.SQLITE_IOERR_SHMSIZE);

    private record Failure(KontorException refusal, long nanos) {}

    private volatile @Nullable Failure last;

    static boolean explains(Throwable failure) {
        return failure instanceof LogFile.DiskFullException
                || (failure instanceof SQLiteException sqlite && DISK_FULL_CODES.contains(sqlite.getResultCode()));
    }

    /** Notes a write that found no room; returns its refusal. */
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

    /** The refusal of writes; null while the disk has room. */
    @Nullable
    KontorException refusal() {
        var failure = last;
        return failure != null && System.nanoTime() - failure.nanos() < EXPIRY_NANOS ? failure.refusal() : null;
    }
}
