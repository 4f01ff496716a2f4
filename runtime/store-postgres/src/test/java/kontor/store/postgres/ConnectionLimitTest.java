package kontor.store.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import kontor.kernel.port.Futures;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The pools of a role that may open fewer connections than they could use. */
@Tag("slow")
@Timeout(120)
final class ConnectionLimitTest {
    private static PostgresSettings limitedTo(int connections) {
        var schema = Schemas.fresh().schema();
        var role = "limited_" + schema;
        Schemas.admin("postgres", "CREATE ROLE " + role + " LOGIN PASSWORD 'p' CONNECTION LIMIT " + connections);
        return PostgresSettings.of(
                Schemas.url(role, "p", PostgresServer.shared().port(), Schemas.DATABASE), schema);
    }

    /** Returns the number of connections that have served a burst of slow reads. */
    private static long connectionsOfBurst(Database database) {
        var reads = IntStream.range(0, 20)
                .mapToObj(_ -> Database.async(() -> database.read(
                        session -> session.query("SELECT pg_backend_pid() FROM pg_sleep(0.2)", row -> row.getInt(1)))))
                .toList();
        return reads.stream().map(Futures::await).distinct().count();
    }

    /** Repeats the burst until the pool has at least this size, which one burst may not reach on a slow machine, and then once more. */
    private static long grow(Database database, int size) {
        long connections;
        do {
            connections = connectionsOfBurst(database);
        } while (connections < size);
        return Math.max(connections, connectionsOfBurst(database));
    }

    @Test
    void aBurstOfReadsLeavesAnotherNodeTheConnectionsThatItNeeds() {
        var settings = limitedTo(9);
        try (var greedy = Database.forReads(settings)) {
            assertThat(grow(greedy, 9 - SparingConnector.RESERVE)).isEqualTo(9 - SparingConnector.RESERVE);

            try (var writer = new Database(settings, "writer", 4);
                    var reads = Database.forReads(settings)) {
                assertThat(connectionsOfBurst(writer)).isOne();
                assertThat(grow(reads, 2)).isEqualTo(2);
            }
        }
    }

    @Test
    void aPoolGrowsWhileThereAreConnectionsToSpare() {
        try (var writer = new Database(limitedTo(20), "writer", 4)) {
            assertThat(grow(writer, 4)).isEqualTo(4);
        }
    }

    @Test
    void aRoleWithoutAFreeConnectionIsToldWhatToRaise() {
        var settings = limitedTo(0);

        assertThatThrownBy(() -> Database.forReads(settings))
                .hasMessageContainingAll("has no free connection", "CONNECTION LIMIT");
    }
}
