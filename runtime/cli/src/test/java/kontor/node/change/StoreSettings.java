package kontor.node.change;

import java.nio.file.Path;
import java.sql.SQLException;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.postgres.PostgresServer;

/** The configuration of a cluster of one node on a shared store. */
public final class StoreSettings {
    private StoreSettings() {}

    public static String postgres(Path folder) throws SQLException {
        return postgres(folder, PostgresServer.shared().newDatabase());
    }

    public static String postgres(Path folder, String database) {
        var server = PostgresServer.shared();
        return cluster(
                folder,
                "kind = postgres, postgres.url = \"%s?user=%s&password=%s\""
                        .formatted(server.url(database), PostgresServer.USER, server.password()));
    }

    public static String cassandra(Path folder, String keyspace) {
        return cluster(
                folder,
                "kind = cassandra, cassandra { contact-points = \"127.0.0.1:%d\", keyspace = %s, timeout = 60 s }"
                        .formatted(CassandraServer.shared().address().getPort(), keyspace));
    }

    /** Returns the settings of another node of the same cluster. */
    public static String joining(String settings) {
        return settings + "\nkontor.cluster.port = " + FreePorts.one();
    }

    private static String cluster(Path folder, String store) {
        int port = FreePorts.one();
        return """
                kontor { store { %s }, personal.keys = "%s", files.place = "%s" }
                kontor.cluster { host = "127.0.0.1", port = %d, seeds = "127.0.0.1:%d" }
                """.formatted(store, folder.resolve("keys"), folder.resolve("files"), port, port);
    }
}
