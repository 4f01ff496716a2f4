package kontor.node.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import kontor.kernel.port.Meters;
import kontor.node.config.NodeConfig;
import kontor.node.restore.BackupSource.Snapshot;
import kontor.node.restore.Restoration.OnDamage;
import kontor.node.restore.Restoration.Result;
import kontor.node.restore.RestoredParts.Purpose;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.place.Places;
import kontor.store.spi.ContinuousBackup.Restored;
import kontor.store.spi.StoreSite;
import org.jspecify.annotations.Nullable;

/** Restores a snapshot file into a working folder and verifies the result, for {@code restore} and for its rehearsal. */
public final class SnapshotRestoration {
    private final NodeConfig config;
    private final Snapshot snapshot;
    private final Path work;
    private final OnDamage onDamage;
    private final RestoreProgress progress;
    private final RestoredParts parts;

    public SnapshotRestoration(
            NodeConfig config, Snapshot snapshot, Path work, OnDamage onDamage, RestoreProgress progress) {
        this.config = config;
        this.snapshot = snapshot;
        this.work = work;
        this.onDamage = onDamage;
        this.progress = progress;
        this.parts = new RestoredParts(config, snapshot, work, onDamage, progress);
    }

    /** Builds a store, on which a node can start if the result is accepted. */
    public Result restore(@Nullable Instant at) throws IOException {
        try {
            var restored = build(at);
            config.store().continuousBackup().ifPresent(backup -> backup.declareRestore(parts.folder()));
            try (var store = open(restored)) {
                var result = parts.check(store, restored, Purpose.RESTORE);
                if (onDamage.accepts(result)) {
                    var moment = restored.moment();
                    result.remarks()
                            .addAll(AfterRestore.record(store, null, moment, calls -> readLater(store, moment, calls)));
                }
                return result;
            }
        } finally {
            progress.clear();
        }
    }

    // A destination that is lost or unreachable may be the very reason to restore a snapshot.
    private List<String> readLater(JournalStore store, Instant moment, Consumer<JournalStore> listCalls)
            throws IOException {
        try {
            var place = Places.ofBackup(config.source()).orElse(null);
            return place == null
                    ? List.of("Calls after the snapshot cannot be listed, because backup.to is not set.")
                    : new OtherTimelines(config, place, work, progress, store, listCalls).besideSnapshot(moment);
        } catch (KontorException e) {
            return List.of("The calls and invoice numbers in backup.to are not known, because it cannot be read: " + e);
        }
    }

    /** Builds the store only to check it. */
    public Result rehearse() throws IOException {
        try {
            var restored = build(null);
            try (var store = open(restored)) {
                return parts.check(store, restored, Purpose.REHEARSAL);
            }
        } finally {
            progress.clear();
        }
    }

    private Restored build(@Nullable Instant at) throws IOException {
        var file = snapshot.file();
        progress.done("reading the snapshot " + file.toString());
        var restored = Snapshot.readerOf(config).restore(file, parts.folder());
        if (at != null && at.isBefore(restored.moment())) {
            throw new KontorException(
                    Code.MOMENT_NOT_IN_BACKUP,
                    "the snapshot " + file + " has only the moment " + restored.moment() + ", which is after " + at
                            + "; leave out --at, or name an older snapshot");
        }
        progress.done("verifying the store of " + restored.moment());
        return restored;
    }

    private JournalStore open(Restored restored) {
        return config.store().open(new StoreSite(parts.folder(), restored.shards(), false), List.of(), Meters.NONE);
    }
}
