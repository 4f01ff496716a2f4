package kontor.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import kontor.seeds.Repeats;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Cassandra keyspaces of earlier releases open whole. Each is a server's whole data directory, so each needs a server of its own. */
@Tag("slow")
@Isolated
class ReleasedCassandraTest {
    /** Cassandra refuses a data directory that a cluster of another name has written. */
    private static final List<String> CLUSTER_NAME =
            List.of("-Dcassandra.config.allow_system_properties=true", "-Dcassandra.settings.cluster_name=it");

    private static final String LOCATION = """
            kontor.store { kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", timeout = 60 s } }
            kontor.cluster { host = "127.0.0.1", port = %d, seeds = "127.0.0.1:%<d" }
            kontor { files.place = "%s/files", personal.keys = "%<s/personal-keys" }
            """;

    /** These have the format of the first release, and their embedded stores have the same kinds of rows. */
    private static final Set<String> BETWEEN = Set.of("1aa8919", "cd435e9", "774a409");

    static List<ReleasedStore> keyspaces() throws IOException {
        return ReleasedStore.all("cassandra").stream()
                .filter(store -> !BETWEEN.contains(store.release()))
                .toList();
    }

    static List<ReleasedStore> keyspacesBetween() {
        return BETWEEN.stream()
                .sorted()
                .map(release -> new ReleasedStore(release, "cassandra"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("keyspacesBetween")
    @Repeats({"ReleasedCassandraTest#aKeyspaceOpensWhole", "ReleasedDataTest"})
    void soDoThoseOfTheReleasesBetween(ReleasedStore store, @TempDir Path released, @TempDir Path home)
            throws Exception {
        aKeyspaceOpensWhole(store, released, home);
    }

    @ParameterizedTest
    @MethodSource("keyspaces")
    void aKeyspaceOpensWhole(ReleasedStore store, @TempDir Path released, @TempDir Path home) throws Exception {
        store.unpackData(released);
        try (var server = CassandraServer.create(released)) {
            server.start(CLUSTER_NAME);
            var location = LOCATION.formatted(server.address().getPort(), FreePorts.one(), released);

            new Upgrade(store, home, location).assertNothingIsLost();
        }
    }
}
