package kontor.store.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.embedded.backup.BackupPlan;
import kontor.store.embedded.backup.EmbeddedBackup;
import kontor.store.journal.JournalStore;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.ContinuousBackup;
import kontor.store.spi.Diagnosis;
import kontor.store.spi.SnapshotReader;
import kontor.store.spi.StoreOptions;
import kontor.store.spi.StoreProvider;
import kontor.store.spi.StoreSite;

/** Internal: opens the embedded store, which has no settings of its own. */
public record EmbeddedProvider() implements StoreProvider, ConfiguredStore {
    static final String NAME = "embedded";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public ConfiguredStore configure(StoreOptions source, boolean production) {
        return this;
    }

    @Override
    public boolean shared() {
        return false;
    }

    @Override
    public String identity() {
        return NAME;
    }

    @Override
    public boolean exists(StoreSite site) {
        return Files.exists(site.data().resolve("kontor.db"));
    }

    @Override
    public JournalStore open(StoreSite site, Collection<NounModel> nouns, Meters meters) {
        var settings = site.acceptLoss() ? Settings.standard().acceptingLoss() : Settings.standard();
        return open(site, nouns, settings, meters, true);
    }

    private static JournalStore open(
            StoreSite site, Collection<NounModel> nouns, Settings settings, Meters meters, boolean ships) {
        var plan = site.backup() == null ? null : BackupPlan.of(site.backup(), ships);
        return EmbeddedStore.open(site.data(), nouns, site.shards(), settings, meters, UnaryOperator.identity(), plan);
    }

    // Accepting a loss would hide it.
    @Override
    public JournalStore asItIs(StoreSite site) {
        return open(site, List.of(), Settings.standard(), Meters.NONE, false);
    }

    // The store belongs to one process, and opening it writes to it.
    @Override
    public JournalStore forReading(StoreSite site, Path scratch) throws IOException {
        Backups.copyForReading(site.data(), scratch);
        return open(site.in(scratch), List.of(), Meters.NONE);
    }

    @Override
    public ConfiguredStore creatingSchema() {
        throw new KontorException(
                Code.INVALID_CONFIGURATION,
                "the store is embedded, which makes its tables itself; for Cassandra set store.kind = cassandra"
                        + " (KONTOR_STORE), and for PostgreSQL store.postgres.url (KONTOR_POSTGRES_URL)");
    }

    @Override
    public long backup(StoreSite site, Path file) {
        return Backups.copy(site.data(), file);
    }

    @Override
    public Optional<SnapshotReader> snapshots() {
        return Optional.of(new Snapshots());
    }

    @Override
    public Optional<ContinuousBackup> continuousBackup() {
        return Optional.of(new EmbeddedBackup());
    }

    @Override
    public List<Diagnosis> examine(StoreSite site) {
        return List.of(Diagnosis.ok("lock", "no node has the data folder"));
    }

    @Override
    public List<Diagnosis> explain(KontorException refusal) {
        if (Code.FOLDER_IN_USE.is(refusal.code())) {
            return List.of(
                    Diagnosis.note("lock", String.valueOf(refusal.getMessage()), ""),
                    Diagnosis.skipped("store", "a node has it", "stop the node and run this again to check the store"));
        }
        var advice = Code.Area.BUSINESS.has(refusal.code())
                ? "./kontor check gives details"
                : "restore a backup if it cannot be fixed";
        return List.of(Diagnosis.failed("store", refusal.toString(), advice));
    }
}
