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
 */
public record BackupPlan(BackupTarget target, boolean ships, Duration pieces, Duration upkeep, InstantSource clock) {
    public static BackupPlan of(BackupTarget target, boolean ships) {
        var upkeep = Duration.ofSeconds(Math.clamp(target.retention().toSeconds() / 4, 1, 60));
        return new BackupPlan(target, ships, Duration.ofSeconds(1), upkeep, InstantSource.system());
    }
}
