package kontor.store.postgres;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.kernel.port.Roster;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.Diagnosis;
import kontor.store.spi.KeyStorage;
import kontor.store.spi.StoreSite;

/** Opens and examines a schema. */
record ConfiguredPostgres(PostgresSettings settings) implements ConfiguredStore {
    @Override
    public boolean shared() {
        return true;
    }

    // Without host and database: nodes may reach one database under several names, as through a pooler.
    @Override
    public String identity() {
        return PostgresProvider.NAME + "/" + settings.schema();
    }

    @Override
    public Optional<Roster> roster() {
        return Optional.of(new PostgresRoster(settings));
    }

    @Override
    public Optional<KeyStorage.Configured> keyStorage() {
        return Optional.of(new PostgresKeys.In(settings, false));
    }

    @Override
    public String place() {
        return settings.place();
    }

    @Override
    public Optional<String> unencrypted() {
        return settings.url().requiresTls()
                        || settings.url().hosts().stream().allMatch(ConfiguredPostgres::isThisMachine)
                ? Optional.empty()
                : Optional.of(
                        "PostgreSQL may be accessed without TLS: anyone on that network can read and change everything;"
                                + " add sslmode=verify-full to its URL, or set cluster.insecure-network = true if the network is private");
    }

    private static boolean isThisMachine(String hostAndPort) {
        try {
            return InetAddress.getByName(hostAndPort.substring(0, hostAndPort.lastIndexOf(':')))
                    .isLoopbackAddress();
        } catch (UnknownHostException _) {
            return false;
        }
    }

    @Override
    public JournalStore open(StoreSite site, Collection<NounModel> nouns, Meters meters) {
        return PostgresStore.open(settings, nouns, site.shards(), meters);
    }

    @Override
    public JournalStore asItIs(StoreSite site) {
        return PostgresStore.asItIs(settings, site.shards());
    }

    @Override
    public JournalStore asTarget(StoreSite site) {
        return open(site, List.of(), Meters.NONE);
    }

    @Override
    public List<Diagnosis> examine(StoreSite site) {
        try (var database = new Database(settings, "doctor", 1)) {
            return database.read(session -> {
                var checks = new ArrayList<>(new ServerChecks(session, settings).examine(site.shards()));
                checks.addAll(Sequences.examine(session));
                Indexes.examine(session).ifPresent(checks::add);
                checks.add(ReportViews.examine(session, settings));
                return checks;
            });
        }
    }

    @Override
    public List<Diagnosis> explain(KontorException refusal) {
        return List.of(
                Diagnosis.failed(ServerChecks.CHECK, refusal.toString(), ""),
                connections(refusal),
                Diagnosis.skipped("store", "PostgreSQL comes first", ""));
    }

    private Diagnosis connections(KontorException refusal) {
        var sum = Diagnosis.skipped(
                ServerChecks.CHECK,
                "the free connections are not known, and a node opens up to " + settings.budget(),
                "");
        // Another attempt would double the wait.
        if (Code.POSTGRES_UNREACHABLE.is(refusal.code())) {
            return sum;
        }
        try (var database = new Database(settings, "doctor", 1)) {
            return database.read(session -> new ServerChecks(session, settings).connections());
        } catch (KontorException _) {
            return sum;
        }
    }
}
