package kontor.node.cli.doctor;

import java.time.Instant;
import kontor.node.cli.terminal.TimeFormat;
import kontor.node.config.NodeConfig;
import kontor.sdk.KontorException;
import kontor.store.cut.Archives;
import kontor.store.cut.MissingArchives;
import kontor.store.place.Places;
import kontor.store.spi.Diagnosis;

/** Says how old a cluster's newest archive is. The nodes write none, so a job that was never scheduled would go unnoticed. */
final class ArchiveCheck {
    private static final String NAME = "backup";
    private static final String ADVICE =
            "schedule ./kontor backup, because the nodes write no archives; see docs/backup.md#cluster-backup";

    private ArchiveCheck() {}

    /** Checks {@code backup.to}, which is set. */
    static Diagnosis of(NodeConfig config) {
        var place = Places.ofBackup(config.source()).orElseThrow();
        try {
            var newest = new Archives(place).lastUpTo(null).orElse(null);
            if (newest == null) {
                return Diagnosis.note(NAME, place.address() + " has no archive", ADVICE);
            }
            var now = Instant.now();
            var found = place.address() + " reaches " + newest + " (" + TimeFormat.relative(newest, now) + ")";
            return MissingArchives.isStale(newest, now)
                    ? Diagnosis.note(NAME, found, ADVICE)
                    : Diagnosis.ok(NAME, found);
        } catch (KontorException e) {
            return Diagnosis.failed(NAME, e.toString(), "a node would run, but erasures would not reach the backup");
        }
    }
}
