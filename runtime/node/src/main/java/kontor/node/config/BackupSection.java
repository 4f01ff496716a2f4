package kontor.node.config;

import java.time.Duration;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.place.Places;
import kontor.store.spi.BackupTarget;
import org.jspecify.annotations.Nullable;

/** Reads the keys under {@code backup}. */
final class BackupSection {
    private static final long MIN_SPOOL_BYTES = 1 << 20;
    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);
    private static final Duration MAX_INTERVAL = Duration.ofMinutes(5);

    private BackupSection() {}

    /** Returns null if no backup is configured. */
    static @Nullable BackupTarget read(ConfigSource source) {
        var retention = source.duration("backup.retention");
        long spool = source.bytes("backup.spool");
        if (retention.isZero()) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "kontor.backup.retention is 0, which would keep no moment; to keep them all, write 36500 days");
        }
        if (spool < MIN_SPOOL_BYTES) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION, "kontor.backup.spool is " + spool + " bytes; expected 1 MiB or more");
        }
        var interval = source.duration("backup.interval");
        if (interval.compareTo(MIN_INTERVAL) < 0 || interval.compareTo(MAX_INTERVAL) > 0) {
            throw new KontorException(
                    Code.INVALID_CONFIGURATION,
                    "kontor.backup.interval is " + interval.toMillis()
                            + " ms; expected between 1 second and 5 minutes");
        }
        return Places.ofBackup(source)
                .map(place -> new BackupTarget(place, retention, spool).every(interval))
                .orElse(null);
    }
}
