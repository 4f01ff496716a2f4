package kontor.store.cassandra;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Meters;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.cassandra.CassandraSettings.Tls;
import kontor.store.journal.JournalStore;
import kontor.store.spi.ConfiguredStore;
import kontor.store.spi.Diagnosis;
import kontor.store.spi.StoreSite;

/** Internal: opens and examines a keyspace. */
public record ConfiguredCassandra(CassandraSettings settings) implements ConfiguredStore {
    private static final String CHECK = "cassandra";
    private static final Map<String, String> ADVICE = Map.of(
            Code.CASSANDRA_NOT_CONNECTED.id(),
                    "look at KONTOR_CASSANDRA_CONTACT_POINTS, _DATACENTER, _USER and _PASSWORD_FILE, and at Cassandra itself",
            Code.SCHEMA_OUTDATED.id(), "run ./kontor schema with the same businesses");

    @Override
    public boolean shared() {
        return true;
    }

    @Override
    public String identity() {
        return "cassandra/" + settings.keyspace();
    }

    @Override
    public String place() {
        return "keyspace " + settings.keyspace();
    }

    @Override
    public Optional<String> unencrypted() {
        if (settings.tls() != Tls.OFF
                || settings.contactPoints().stream().allMatch(ConfiguredCassandra::isThisMachine)) {
            return Optional.empty();
        }
        return Optional.of(
                "Cassandra is accessed without TLS: anyone on that network can read and change everything; set"
                        + " KONTOR_CASSANDRA_TLS=on, or cluster.insecure-network = true if the network is private");
    }

    private static boolean isThisMachine(InetSocketAddress point) {
        var address = new InetSocketAddress(point.getHostString(), point.getPort()).getAddress();
        return address == null ? point.getHostString().equals("localhost") : address.isLoopbackAddress();
    }

    @Override
    public JournalStore open(StoreSite site, Collection<NounModel> nouns, Meters meters) {
        return CassandraStore.open(settings, nouns, site.shards(), meters);
    }

    @Override
    public JournalStore asItIs(StoreSite site) {
        return CassandraStore.asItIs(settings, List.of(), site.shards());
    }

    @Override
    public ConfiguredStore creatingSchema() {
        return new ConfiguredCassandra(settings.creating(settings.replication()));
    }

    @Override
    public JournalStore asTarget(StoreSite site) {
        return creatingSchema().open(site, List.of(), Meters.NONE);
    }

    @Override
    public long backup(StoreSite site, Path file) {
        throw CassandraStore.notCopied();
    }

    @Override
    public List<Diagnosis> examine(StoreSite site) {
        var shards = site.shards() == 1 ? "1 shard" : String.format(Locale.ROOT, "%,d shards", site.shards());
        var checks =
                new ArrayList<>(List.of(Diagnosis.ok(CHECK, place() + ", " + shards + ", tables as they should be")));
        ServerSettings.check(settings)
                .forEach(warning -> checks.add(Diagnosis.note(CHECK, warning.found(), warning.advice())));
        return checks;
    }

    @Override
    public List<Diagnosis> explain(KontorException refusal) {
        return List.of(
                Diagnosis.failed(CHECK, refusal.toString(), ADVICE.getOrDefault(refusal.code(), "")),
                Diagnosis.skipped("store", "Cassandra comes first", ""));
    }
}
