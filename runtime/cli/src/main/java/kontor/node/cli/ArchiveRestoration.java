package kontor.node.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.node.cli.Restoration.OnDamage;
import kontor.node.cli.Restoration.Result;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.config.NodeConfig;
import kontor.node.move.Filling;
import kontor.node.restore.AfterRestore;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cut.ArchiveReader;
import kontor.store.cut.Archives;
import kontor.store.cut.Manifest;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyRestore;
import kontor.store.personal.PersonalSettings;
import kontor.store.place.Place;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.ContinuousBackup.Restored;
import kontor.store.spi.StoreSite;
import org.jspecify.annotations.Nullable;

/** Restores a cluster's archive into a store of any kind and verifies the result, for {@code restore} and for its rehearsal. */
final class ArchiveRestoration {
    private final NodeConfig config;
    private final Place place;
    private final Archives archives;
    private final Path work;
    private final OnDamage onDamage;
    private final Progress progress;
    private final Restoration steps;

    ArchiveRestoration(NodeConfig config, Place place, Path work, OnDamage onDamage, PrintWriter err) {
        this.config = config;
        this.place = place;
        this.archives = new Archives(place);
        this.work = work;
        this.onDamage = onDamage;
        this.progress = new Progress(err);
        this.steps = new Restoration(config, place, work, onDamage, err);
    }

    /** Whether an archive is the best that a place has for a moment. A store that was moved may have left both kinds of backup. */
    static boolean applies(NodeConfig config, Place place, @Nullable Instant at) {
        var archives = new Archives(place);
        if (archives.isEmpty() && !config.store().shared()) {
            return false;
        }
        var archived = archives.lastUpTo(at).orElse(Instant.MIN);
        return scratchStore()
                .continuousBackup()
                .flatMap(continuous -> continuous.lastUpTo(place, at))
                .filter(archived::isBefore)
                .isEmpty();
    }

    /** Returns the kind of store that needs nothing but a folder. */
    private static ConfiguredStore scratchStore() {
        return NodeConfig.load(null, Map.of()).store();
    }

    /** Fills a shared store, or builds a node's in {@link Restoration#folder}. A node can start on it if the result is accepted. */
    Result restore(@Nullable Instant at) throws IOException {
        boolean shared = config.store().shared();
        var keys = shared ? config.personalKeys() : steps.keysOfNode();
        var manifest = archives.choose(at);
        KeyRestore.requireMasterKey(place, keys);
        try (var store = open(config.store(), shared ? config.data() : steps.folder(), manifest);
                var filling = Filling.of(config, store, manifest.shards())) {
            fill(filling, manifest);
            var result = check(store, manifest, keys, steps::restoreFiles);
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
    Result rehearse() throws IOException {
        var manifest = archives.choose(null);
        var keys = steps.scratchKeys();
        KeyRestore.requireMasterKey(place, keys);
        try (var store = scratchCopy(manifest)) {
            var result = check(store, manifest, keys, steps::checkFiles);
            result.problems().addAll(archives.audit(progress::update));
            return result;
        } finally {
            progress.clear();
        }
    }

    private static JournalStore open(ConfiguredStore kind, Path folder, Manifest manifest) {
        return kind.asTarget(new StoreSite(folder, manifest.shards(), false));
    }

    private JournalStore scratchCopy(Manifest manifest) throws IOException {
        var store = open(scratchStore(), work.resolve("scratch"), manifest);
        try (var filling = Filling.of(config, store, manifest.shards())) {
            fill(filling, manifest);
            return store;
        } catch (IOException | RuntimeException e) {
            store.close();
            throw e;
        }
    }

    private void fill(Filling filling, Manifest manifest) throws IOException {
        progress.done("reading " + Text.plain(archives.address(manifest)));
        ArchiveReader.read(archives, manifest, Files.createDirectories(work), filling::put, progress::update);
        filling.finish();
    }

    private Result check(JournalStore store, Manifest manifest, PersonalSettings keys, Restoration.FilesStep files)
            throws IOException {
        progress.done("verifying the store of " + manifest.moment());
        boolean isNewest =
                archives.lastUpTo(null).filter(manifest.moment()::isBefore).isEmpty();
        var restored = new Restored(manifest.moment(), 0, isNewest, manifest.shards(), List.of());
        var result = steps.check(store, restored, keys, files);
        result.remarks().addAll(archives.unfinished());
        if (manifest.shards() != config.site().shards()) {
            result.remarks()
                    .add("the store has " + manifest.shards() + " shards: set kontor.shards to that for its nodes");
        }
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
            result.remarks().addAll(AfterRestore.record(store, later, manifest.moment()));
        }
    }
}
