package kontor.store.embedded.backup;

import java.time.Duration;
import java.time.InstantSource;
import kontor.store.spi.BackupTarget;

/**
 * How an open store takes part in its backup.
 *
 * @param ships false for a store that is only examined: its changes wait in the spool for the next node
 * @param pieces the time between two pieces
 * @param upkeep the time between two rounds of merging and dropping
 * @param heartbeat the time between two heads while nothing changes
 */
public record BackupPlan(
        BackupTarget target, boolean ships, Duration pieces, Duration upkeep, InstantSource clock, Duration heartbeat) {
    /** A copy of the store that is started must see a heartbeat while its start still waits for the claim. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    public BackupPlan(BackupTarget target, boolean ships, Duration pieces, Duration upkeep, InstantSource clock) {
        this(target, ships, pieces, upkeep, clock, Duration.ofSeconds(2));
    }

    public static BackupPlan of(BackupTarget target, boolean ships) {
        var upkeep = Duration.ofSeconds(Math.clamp(target.retention().toSeconds() / 4, 1, 60));
        var pieces = target.interval();
        var heartbeat = pieces.multipliedBy(Math.ceilDiv(IDLE.toMillis(), pieces.toMillis()));
        return new BackupPlan(target, ships, pieces, upkeep, InstantSource.system(), heartbeat);
    }
}
