package kontor.node.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.seeds.TakesMinutes;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes on three Cassandra servers with three replicas, under load. Every shard must answer while a server is away,
 * also when it moves to another node meanwhile.
 */
@UsesCluster
@TakesMinutes
class CassandraRingIT extends ClusterUnderLoad {
    private static final int THREE = 3;

    @TempDir
    static Path folder;

    private final List<CassandraServer> ring = new ArrayList<>();

    @BeforeAll
    void start() throws IOException {
        ring.addAll(CassandraServer.ring(folder, THREE, null));
        ring.forEach(CassandraServer::start);
        // Without wires: a node learns the servers' own addresses from any of them.
        var servers = ring.stream()
                .map(server -> "127.0.0.1:" + server.address().getPort())
                .collect(Collectors.joining(","));
        var environment = Map.of(
                "KONTOR_STORE",
                "cassandra",
                "KONTOR_CASSANDRA_CONTACT_POINTS",
                servers,
                "KONTOR_CASSANDRA_REPLICATION",
                Integer.toString(THREE));
        startNodes(folder, new ClusterStore(true, _ -> environment), THREE);
    }

    @AfterAll
    void stop() {
        stopNodes();
        ring.forEach(CassandraServer::close);
    }

    /** First, while all servers have every write: after an absence they need a repair before one is replaced. */
    @Test
    @Order(0)
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the new server listens on 127.0.0.2, which macOS lacks")
    void aServerIsReplacedByAnEmptyOne() throws IOException {
        underLoad("replaced", () -> {
            ring.getLast().kill();
            takeover("a server was lost");
            ring.set(THREE - 1, ring.getLast().replace(folder.resolve("successor")));
            takeover("its successor had joined");
        });
    }

    /** Each quorum needs the successor here. */
    @Test
    @Order(1)
    void aServerAndANodeAreKilled() throws IOException {
        underLoad("killed", () -> {
            ring.get(1).kill();
            kill(0);
            ring.get(1).start();
        });
    }

    @Test
    @Order(2)
    void aServerAndANodeStandStill() throws IOException {
        underLoad("frozen", () -> {
            ring.getFirst().freeze();
            takeover("a server was stopped");
            freeze(1);
            ring.getFirst().thaw();
        });
    }

    @Test
    @Order(3)
    void allOfItIsStillThereOnceAtTheEnd() throws IOException {
        allIsStillThereOnce();
    }
}
