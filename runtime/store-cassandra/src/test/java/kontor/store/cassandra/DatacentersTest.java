package kontor.store.cassandra;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import kontor.seeds.TakesMinutes;
import kontor.store.cassandra.CassandraSettings.Replication;
import kontor.store.cassandra.cql.Sessions;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A store lives in one datacenter. */
@Tag("slow")
final class DatacentersTest {
    private static final String BOTH = " WITH replication = {'class': 'NetworkTopologyStrategy', 'east': 1, 'west': 1}";

    @Test
    void aDatacenterThatCassandraLacksIsRefusedWithThoseThatItHas() {
        var settings = CassandraSettings.of(List.of(CassandraServer.shared().address()), "east,west", "kontor");
        assertThatThrownBy(() -> Schema.open(settings, SHARDS))
                .hasMessageContaining("no datacenter 'east,west', only [datacenter1]");
    }

    @Test
    @TakesMinutes
    void aNewStoreInTwoDatacentersIsRefusedAndOneThatHasSpreadOpensWithAWarning(@TempDir Path folder) {
        var ring = CassandraServer.ring(folder, List.of("east", "west"), null);
        try (var east = ring.getFirst();
                var west = ring.getLast()) {
            east.start();
            west.start();
            awaitGossip(east, "east");
            awaitGossip(west, "west");
            var settings = CassandraSettings.of(List.of(east.address(), west.address()), "east", "kontor")
                    .creating(Replication.network(1));
            change(settings, "CREATE KEYSPACE kontor" + BOTH);
            assertThatThrownBy(() -> Schema.open(settings, SHARDS))
                    .hasFieldOrPropertyWithValue("code", "KON-3510")
                    .hasMessageContaining("[east, west]");

            change(
                    settings,
                    "ALTER KEYSPACE kontor WITH replication = "
                            + Replication.network(1).cql("east"));
            Schema.open(settings, SHARDS).close();
            assertThat(ServerSettings.check(settings)).isEmpty();

            change(settings, "ALTER KEYSPACE kontor" + BOTH);
            Schema.open(settings, SHARDS).close();
            assertThat(ServerSettings.check(settings))
                    .singleElement()
                    .asString()
                    .contains("[east, west], expected one");
        }
    }

    // A server takes clients before its peer has heard of it, and refuses a keyspace in a datacenter that it does not
    // know.
    private static void awaitGossip(CassandraServer server, String datacenter) {
        var settings = CassandraSettings.of(List.of(server.address()), datacenter, "kontor");
        long until = System.nanoTime() + Duration.ofMinutes(3).toNanos();
        try (var session = Sessions.open(settings, null)) {
            while (session.execute("SELECT tokens FROM system.peers_v2").all().stream()
                    .allMatch(peer -> peer.isNull(0))) {
                assertThat(System.nanoTime())
                        .as(datacenter + " hears of its peer")
                        .isLessThan(until);
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    private static void change(CassandraSettings settings, String ddl) {
        try (var session = Sessions.open(settings, null)) {
            Schema.change(session, ddl);
        }
    }
}
