package kontor.node.growth;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import kontor.seeds.ShortLivedJvm;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.AfterAll;

/** Counts the rows that the server's reads have passed, and one for each read that has found none. */
class CassandraGrowthTest extends GrowthContract {
    private static final String KEYSPACE = "growth";

    private final Process counter = ShortLivedJvm.process(
                    "-cp",
                    "target/test-classes",
                    CassandraRows.class.getName(),
                    CassandraServer.shared().jmxUrl(),
                    KEYSPACE)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();

    CassandraGrowthTest() throws IOException {
        super("Cassandra");
    }

    @AfterAll
    void stopCounting() {
        counter.destroy();
    }

    @Override
    Map<String, String> open(Path folder) {
        int port = FreePorts.one();
        return Map.of(
                "KONTOR_STORE",
                "cassandra",
                "KONTOR_PERSONAL_KEYS",
                folder.resolve("keys").toString(),
                "KONTOR_CLUSTER_HOST",
                "127.0.0.1",
                "KONTOR_CLUSTER_PORT",
                Integer.toString(port),
                "KONTOR_CLUSTER_SEEDS",
                "127.0.0.1:" + port,
                "KONTOR_CASSANDRA_CONTACT_POINTS",
                "127.0.0.1:" + CassandraServer.shared().address().getPort(),
                "KONTOR_CASSANDRA_DATACENTER",
                CassandraServer.DATACENTER,
                "KONTOR_CASSANDRA_KEYSPACE",
                KEYSPACE);
    }

    @Override
    long work() {
        try {
            counter.getOutputStream().write(0);
            counter.getOutputStream().flush();
            return Long.parseLong(counter.inputReader().readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
