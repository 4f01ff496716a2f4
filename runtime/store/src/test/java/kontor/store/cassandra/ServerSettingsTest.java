package kontor.store.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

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
}
