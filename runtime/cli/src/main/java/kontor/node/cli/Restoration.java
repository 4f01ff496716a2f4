package kontor.node.cli;

import static kontor.kernel.port.Futures.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kontor.kernel.model.Model;
import kontor.kernel.port.Meters;
import kontor.node.Businesses;
import kontor.node.cli.terminal.Progress;
import kontor.node.cli.terminal.Text;
import kontor.node.config.NodeConfig;
import kontor.node.move.CarriedFiles;
import kontor.node.release.DeployedModel;
import kontor.node.restore.AfterRestore;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.content.BackedUpFiles;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyRestore;
import kontor.store.personal.PersonalSettings;
import kontor.store.personal.StoredNouns;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.ContinuousBackup;
import kontor.store.spi.ContinuousBackup.Restored;
import kontor.store.spi.StoreSite;
import org.jspecify.annotations.Nullable;

/** Restores a continuous backup into a working folder and verifies the result, for {@code restore} and for its rehearsal. */
final class Restoration {
    static final String NO_PLACE = "name the backup with --from DESTINATION, or set backup.to";

    private final NodeConfig config;
    private final Place place;
    private final Path work;
    private final OnDamage onDamage;
    private final Progress progress;

    /** The fate of a store that fails its verification. */
    enum OnDamage {
        REFUSE,
        ACCEPT;

        /** Whether a node may start on a restored store. */
        boolean accepts(Result result) {
            return this == ACCEPT || result.problems().isEmpty();
        }
    }

    /**
     * A restored store.
     *
     * @param problems the faults that its verification has found
     * @param remarks what its owner should know
     */
    record Result(Restored restored, long entities, List<String> problems, List<String> remarks) {
        String verdict() {
            if (!problems.isEmpty()) {
                return "it has the damage that is named above";
            }
            return entities == 1
                    ? "1 entity and its history are intact"
                    : String.format(Locale.ROOT, "%,d entities and their histories are intact", entities);
        }
    }

    Restoration(NodeConfig config, Place place, Path work, OnDamage onDamage, PrintWriter err) {
        this.config = config;
        this.place = place;
        this.work = work;
        this.onDamage = onDamage;
        this.progress = new Progress(err);
    }

    /** Returns the place that is named, or else the configured one. */
    static Optional<Place> place(@Nullable String named, NodeConfig config) {
        return named == null ? Places.ofBackup(config.source()) : Optional.of(Places.open(named, config.source()));
    }

    /** Refused with KON-1001 if the configured store has no continuous backup. */
    static ContinuousBackup backupOf(NodeConfig config) {
        return config.store()
                .continuousBackup()
                .orElseThrow(() -> new KontorException(
                        Code.INVALID_CONFIGURATION,
                        "a continuous backup is restored into a data folder, and the configured store is "
                                + config.store().place() + "; set store.kind = embedded (KONTOR_STORE)"));
    }

    /** Returns the folder of the restored store. */
    Path folder() {
        return work.resolve("store");
    }

    /** Builds a store, on which a node can start if the result is accepted. */
    Result restore(@Nullable Instant at) throws IOException {
        try {
            var keys = keysOfNode();
            var result = check(build(at, keys), keys, this::restoreFiles);
            if (onDamage.accepts(result)) {
                result.remarks().addAll(pause(result.restored()));
            }
            return result;
        } finally {
            progress.clear();
        }
    }

    /** Pauses the restored store, with the list of what has happened since its moment. Returns that list in short. */
    private List<String> pause(Restored restored) {
        var lines = new ArrayList<String>();
        try (var abandoned = restored.isNewest() ? null : abandoned(lines);
                var store = open(folder(), restored)) {
            lines.addAll(AfterRestore.record(store, abandoned, restored.moment()));
        }
        return lines;
    }

    // Damage after the restored moment is a common reason for restoring that moment, and must not prevent it.
    private @Nullable JournalStore abandoned(List<String> remarks) {
        var folder = work.resolve("abandoned");
        try {
            progress.done("reading what has happened since");
            var last = backupOf(config).salvage(place, folder, progress::update);
            remarks.add("The abandoned timeline can be read up to " + last.moment() + ".");
            return open(folder, last);
        } catch (KontorException e) {
            remarks.add("The abandoned timeline cannot be read, so its calls and revoked keys are not known: " + e);
            return null;
        }
    }

    /** Builds the newest store only to check it, and reads what older moments need as well. */
    Result rehearse() throws IOException {
        try {
            var keys = scratchKeys();
            var result = check(build(null, keys), keys, this::checkFiles);
            result.problems().addAll(backupOf(config).audit(place, progress::update));
            return result;
        } finally {
            progress.clear();
        }
    }

    PersonalSettings scratchKeys() {
        return new PersonalSettings(
                work.resolve("personal-keys"), config.personal().masterKeys());
    }

    // A key folder inside the data folder moves up with the store.
    PersonalSettings keysOfNode() {
        var settings = config.personalKeys();
        var data = config.data().toAbsolutePath().normalize();
        var keys = settings.keys() == null
                ? null
                : settings.keys().toAbsolutePath().normalize();
        return keys != null && keys.startsWith(data)
                ? new PersonalSettings(folder().resolve(data.relativize(keys)), settings.masterKeys())
                : settings;
    }

    private Restored build(@Nullable Instant at, PersonalSettings keys) {
        KeyRestore.requireMasterKey(place, keys);
        progress.done("reading the backup in " + Text.plain(place.address()));
        var restored = backupOf(config).restore(place, folder(), at, progress::update);
        progress.done("verifying the store of " + restored.moment());
        return restored;
    }

    private Result check(Restored restored, PersonalSettings keys, FilesStep files) throws IOException {
        try (var store = open(folder(), restored)) {
            return check(store, restored, keys, files);
        }
    }

    /** Deals with the files of a store that is verified. */
    @FunctionalInterface
    interface FilesStep {
        void run(CarriedFiles files, Result result);
    }

    /** Copies the files back. A missing one must not cost the whole store. */
    void restoreFiles(CarriedFiles files, Result result) {
        if (onDamage.accepts(result)) {
            progress.update("copying the files");
            files.copy(new BackedUpFiles(place)::place, this::filesOfNode).ifPresent(result.remarks()::add);
        }
    }

    void checkFiles(CarriedFiles files, Result result) {
        files.check(new BackedUpFiles(place).place()).ifPresent(result.problems()::add);
    }

    // Like that of the keys, a folder inside the data folder moves up with the store.
    private Place filesOfNode() {
        var configured = CarriedFiles.placeOf(config);
        var data = config.data().toAbsolutePath().normalize();
        var address = Path.of(configured.address());
        return !config.store().shared() && address.startsWith(data)
                ? Places.folder(folder().resolve(data.relativize(address)))
                : configured;
    }

    /** Restores the keys for a store, and verifies it. */
    Result check(JournalStore store, Restored restored, PersonalSettings keys, FilesStep files) throws IOException {
        var remarks = new ArrayList<String>();
        restored.bypassed().forEach(item -> remarks.add(item + "; an earlier base was used instead"));
        var restoredKeys = KeyRestore.run(place, keys, store);
        if (!restoredKeys.summary().isEmpty()) {
            remarks.add(restoredKeys.summary());
        }
        var problems = new ArrayList<>(restoredKeys.problems());
        long entities = verify(store, problems, remarks);
        var result = new Result(restored, entities, problems, remarks);
        files.run(new CarriedFiles(store, keys, work.resolve("files-spool")), result);
        return result;
    }

    /** Returns the number of entities that it has verified. */
    private long verify(JournalStore store, List<String> problems, List<String> remarks) throws IOException {
        Model model;
        try {
            model = DeployedModel.of(
                    store, Files.createDirectories(work.resolve("jars")), () -> Businesses.load(config.businesses()));
        } catch (KontorException e) {
            if (!DeployedModel.cannotBeLoaded(e)) {
                throw e;
            }
            problems.add("no history is verified, because the businesses cannot be loaded: " + e);
            return 0;
        }
        var unknown = await(store.storedNouns()).stream()
                .filter(name -> model.noun(name) == null)
                .toList();
        if (!unknown.isEmpty()) {
            remarks.add("not verified, because no vocabulary has them: " + String.join(", ", unknown));
        }
        store.adopt(StoredNouns.of(model));
        var entities = new long[1];
        problems.addAll(await(store.verify(count -> {
            entities[0] = count;
            progress.update("verifying: " + String.format(Locale.ROOT, "%,d entities", count));
        })));
        return entities[0];
    }

    private JournalStore open(Path folder, Restored restored) {
        return config.store().open(new StoreSite(folder, restored.shards(), false), List.of(), Meters.NONE);
    }
}
