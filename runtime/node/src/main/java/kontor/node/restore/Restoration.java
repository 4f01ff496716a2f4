package kontor.node.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import kontor.kernel.port.Meters;
import kontor.node.config.NodeConfig;
import kontor.node.restore.RestoredParts.Purpose;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyRestore;
import kontor.store.place.Place;
import kontor.store.place.Places;
import kontor.store.spi.ContinuousBackup;
import kontor.store.spi.ContinuousBackup.Restored;
import kontor.store.spi.StoreSite;
import org.jspecify.annotations.Nullable;

/** Restores a continuous backup into a working folder and verifies the result, for {@code restore} and for its rehearsal. */
public final class Restoration {
    public static final String NO_PLACE = "name the backup with --from DESTINATION, or set backup.to";

    private final NodeConfig config;
    private final Place place;
    private final Path work;
    private final OnDamage onDamage;
    private final RestoreProgress progress;
    private final RestoredParts parts;

    /** The fate of a store that fails its verification. */
    public enum OnDamage {
        REFUSE,
        ACCEPT;

        /** Whether a node may start on a restored store. */
        public boolean accepts(Result result) {
            return this == ACCEPT || result.problems().isEmpty();
        }
    }

    /**
     * A restored store.
     *
     * @param problems the faults that its verification has found
     * @param remarks what its owner should know
     */
    public record Result(Restored restored, long entities, List<String> problems, List<String> remarks) {
        public String verdict() {
            if (!problems.isEmpty()) {
                return "it has the damage that is named above";
            }
            return entities == 1
                    ? "1 entity and its history are intact"
                    : String.format(Locale.ROOT, "%,d entities and their histories are intact", entities);
        }
    }

    public Restoration(NodeConfig config, Place place, Path work, OnDamage onDamage, RestoreProgress progress) {
        this.config = config;
        this.place = place;
        this.work = work;
        this.onDamage = onDamage;
        this.progress = progress;
        this.parts = new RestoredParts(config, new BackupSource.Destination(place), work, onDamage, progress);
    }

    /** Returns the place that is named, or else the configured one. */
    public static Optional<Place> place(@Nullable String named, NodeConfig config) {
        return named == null ? Places.ofBackup(config.source()) : Optional.of(Places.open(named, config.source()));
    }

    /** Refused with KON-1001 if the configured store has no continuous backup. */
    public static ContinuousBackup backupOf(NodeConfig config) {
        return config.store()
                .continuousBackup()
                .orElseThrow(() -> new KontorException(
                        Code.INVALID_CONFIGURATION,
                        "a continuous backup is restored into a data folder, and the configured store is "
                                + config.store().place() + "; set store.kind = embedded (KONTOR_STORE)"));
    }

    /** Builds a store, on which a node can start if the result is accepted. */
    public Result restore(@Nullable Instant at) throws IOException {
        try {
            var result = build(at, Purpose.RESTORE);
            if (onDamage.accepts(result)) {
                result.remarks().addAll(pause(result.restored()));
            }
            return result;
        } finally {
            progress.clear();
        }
    }

    /** Pauses the restored store, with the list of what has happened since its moment. Returns that list in short. */
    private List<String> pause(Restored restored) throws IOException {
        var lines = new ArrayList<String>();
        try (var abandoned = restored.isNewest() ? null : abandoned(lines);
                var store = open(parts.folder(), restored)) {
            lines.addAll(AfterRestore.record(
                    store,
                    abandoned,
                    restored.moment(),
                    calls -> new OtherTimelines(config, place, work, progress, store, calls)
                            .besideContinuous(restored.moment())));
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
            remarks.add(
                    "The abandoned timeline cannot be read, so its calls, revoked keys and invoice numbers are not known: "
                            + e);
            return null;
        }
    }

    /** Builds the newest store only to check it, and reads what older moments need as well. */
    public Result rehearse() throws IOException {
        try {
            var result = build(null, Purpose.REHEARSAL);
            result.problems().addAll(backupOf(config).audit(place, progress::update));
            return result;
        } finally {
            progress.clear();
        }
    }

    private Result build(@Nullable Instant at, Purpose purpose) throws IOException {
        KeyRestore.requireMasterKey(place, parts.keys(purpose));
        progress.done("reading the backup in " + place.address());
        var restored = backupOf(config).restore(place, parts.folder(), at, progress::update);
        progress.done("verifying the store of " + restored.moment());
        try (var store = open(parts.folder(), restored)) {
            return parts.check(store, restored, purpose);
        }
    }

    private JournalStore open(Path folder, Restored restored) {
        return config.store().open(new StoreSite(folder, restored.shards(), false), List.of(), Meters.NONE);
    }
}
