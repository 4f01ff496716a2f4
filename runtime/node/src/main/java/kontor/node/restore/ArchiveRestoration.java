package kontor.node.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import kontor.node.config.NodeConfig;
import kontor.node.move.Filling;
import kontor.node.restore.Restoration.OnDamage;
import kontor.node.restore.Restoration.Result;
import kontor.node.restore.RestoredParts.Purpose;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cut.Archives;
import kontor.store.cut.Manifest;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyRestore;
import kontor.store.place.Place;
import kontor.store.spi.ContinuousBackup.Restored;
import org.jspecify.annotations.Nullable;

/** Restores a cluster's archive into a store of any kind and verifies the result, for {@code restore} and for its rehearsal. */
public final class ArchiveRestoration {
    private final NodeConfig config;
    private final Place place;
    private final Archives archives;
    private final Path work;
    private final OnDamage onDamage;
    private final RestoreProgress progress;
    private final ArchivedStores stores;
    private final RestoredParts parts;

    public ArchiveRestoration(NodeConfig config, Place place, Path work, OnDamage onDamage, RestoreProgress progress) {
        this.config = config;
        this.place = place;
        this.archives = new Archives(place);
        this.work = work;
        this.onDamage = onDamage;
        this.progress = progress;
        this.stores = new ArchivedStores(config, archives, work, progress);
        this.parts = new RestoredParts(config, new BackupSource.Destination(place), work, onDamage, progress);
    }

    /** Whether an archive is the best that a place has for a moment. A store that was moved may have left both kinds of backup. */
    public static boolean applies(NodeConfig config, Place place, @Nullable Instant at) {
        var archives = new Archives(place);
        if (archives.isEmpty() && !config.store().shared()) {
            return false;
        }
        var archived = archives.lastUpTo(at).orElse(Instant.MIN);
        return ArchivedStores.scratchStore()
                .continuousBackup()
                .flatMap(continuous -> continuous.lastUpTo(place, at))
                .filter(archived::isBefore)
                .isEmpty();
    }

    /** Fills a shared store, or builds a node's in {@link RestoredParts#folder}. A node can start on it if the result is accepted. */
    public Result restore(@Nullable Instant at) throws IOException {
        boolean shared = config.store().shared();
        var manifest = archives.choose(at);
        KeyRestore.requireMasterKey(place, parts.keys(Purpose.RESTORE));
        try (var store = ArchivedStores.open(
                        config.store(), shared ? config.data() : parts.folder(), manifest.shards());
                var filling = Filling.of(config, store, manifest.shards())) {
            stores.fill(filling, manifest);
            var result = check(store, manifest, Purpose.RESTORE);
            if (onDamage.accepts(result)) {
                pause(store, result, manifest);
                filling.allowStart();
            }
            return result;
        } finally {
            progress.clear();
        }
    }

    /** Builds the newest archive only to check it, and reads the older ones. */
    public Result rehearse() throws IOException {
        var manifest = archives.choose(null);
        KeyRestore.requireMasterKey(place, parts.keys(Purpose.REHEARSAL));
        try (var store = scratchCopy(manifest)) {
            var result = check(store, manifest, Purpose.REHEARSAL);
            result.problems().addAll(archives.audit(progress::update));
            return result;
        } finally {
            progress.clear();
        }
    }

    private JournalStore scratchCopy(Manifest manifest) throws IOException {
        return stores.scratchCopy(manifest, work.resolve("scratch"));
    }

    private Result check(JournalStore store, Manifest manifest, Purpose purpose) throws IOException {
        progress.done("verifying the store of " + manifest.moment());
        boolean isNewest =
                archives.lastUpTo(null).filter(manifest.moment()::isBefore).isEmpty();
        var restored = new Restored(manifest.moment(), 0, isNewest, manifest.shards(), List.of());
        var result = parts.check(store, restored, purpose);
        result.remarks().addAll(archives.unfinished());
        return result;
    }

    // The newest archive shows what was done after an older one. Its damage may be the very reason to restore the
    // older.
    private void pause(JournalStore store, Result result, Manifest manifest) throws IOException {
        JournalStore abandoned = null;
        try {
            abandoned = result.restored().isNewest() ? null : scratchCopy(archives.choose(null));
        } catch (KontorException e) {
            if (!Code.BACKUP_DAMAGED.is(e.code())) {
                throw e;
            }
            result.remarks().add("the newest archive is damaged, so what was done after this moment cannot be listed");
        }
        try (var later = abandoned) {
            var lines = AfterRestore.record(
                    store,
                    later,
                    manifest.moment(),
                    calls -> new OtherTimelines(config, place, work, progress, store, calls)
                            .besideArchive(manifest.moment(), later));
            result.remarks().addAll(lines);
        }
    }
}
