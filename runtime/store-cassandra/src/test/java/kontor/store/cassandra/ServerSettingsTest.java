package kontor.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import kontor.store.cassandra.cql.Sessions;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Tests the doctor's warnings about Cassandra's own settings. */
@Tag("slow")
final class ServerSettingsTest {
    @Test
    @DisabledIfSystemProperty(named = "kontor.cassandra.port", matches = ".+", disabledReason = "changes its settings")
    void aNodeWithoutPaxosV2IsWarnedOf() {
        var session = Keyspace.emptied();
        assertThat(ServerSettings.check(session, CassandraServer.DATACENTER)).isEmpty();
        var usual = CassandraServer.shared().set("StorageProxy", "PaxosVariant", "v1");
        try {
            assertThat(ServerSettings.check(session, CassandraServer.DATACENTER))
                    .singleElement()
                    .asString()
                    .contains("paxos_variant v1, expected v2");
        } finally {
            CassandraServer.shared().set("StorageProxy", "PaxosVariant", usual);
        }
    }

    @Test
    void aCommitLogThatIsSyncedLaterIsWarnedOf() {
        assertThat(ServerSettings.warnings("db-1", Map.of("paxos_variant", "v2", "commitlog_sync", "periodic")))
                .singleElement()
                .asString()
                .contains("db-1 has commitlog_sync periodic");
    }

    @Test
    void fewWritersAreWarnedOfOnlyWithAGroupWindow() {
        assertThat(writers("group", "32"))
                .singleElement()
                .asString()
                .contains("concurrent_writes 32", "set concurrent_writes: 128");
        assertThat(writers("group", "128")).isEmpty();
        assertThat(writers("batch", "32")).isEmpty();
    }

    private static List<ServerSettings.Warning> writers(String sync, String count) {
        return ServerSettings.warnings(
                "db-1", Map.of("paxos_variant", "v2", "commitlog_sync", sync, "concurrent_writes", count));
    }

    @Test
    void aCassandraStartsWithItsStockSettingsChangedAsAdvised(@TempDir Path folder) throws IOException {
        var advice =
                ServerSettings.warnings("db-1", Map.of("paxos_variant", "v1", "commitlog_sync", "periodic")).stream()
                        .map(ServerSettings.Warning::advice)
                        .collect(Collectors.joining(" "));
        var settings = new HashMap<>(Map.of("commitlog_sync", "periodic", "commitlog_sync_period", "10000ms"));
        Pattern.compile("(\\w+): (\\w+)")
                .matcher(advice)
                .results()
                .forEach(set -> settings.put(set.group(1), set.group(2)));
        try (var server = CassandraServer.create(folder)) {
            assertThatThrownBy(() -> server.start(asFlags(settings)))
                    .hasMessageContaining("commitlog_sync_period found");

            Pattern.compile("remove (\\w+)").matcher(advice).results().forEach(gone -> settings.remove(gone.group(1)));
            server.start(asFlags(settings));

            assertThat(settings).containsEntry("commitlog_sync", "group").containsEntry("paxos_variant", "v2");
            var client = CassandraSettings.of(List.of(server.address()), CassandraServer.DATACENTER, Keyspace.NAME);
            try (var session = Sessions.open(client, null)) {
                assertThat(ServerSettings.check(session, CassandraServer.DATACENTER))
                        .isEmpty();
                assertThat(ServerSettings.partitionsPerRequest(session)).isEqualTo(3);
            }
        }
    }

    // They take the place of lines in cassandra.yaml.
    private static List<String> asFlags(Map<String, String> settings) {
        var flags = new ArrayList<>(List.of("-Dcassandra.config.allow_system_properties=true"));
        settings.forEach((name, value) -> flags.add("-Dcassandra.settings." + name + "=" + value));
        return flags;
    }
}
