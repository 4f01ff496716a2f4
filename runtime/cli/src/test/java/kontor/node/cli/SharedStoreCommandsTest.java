package kontor.node.cli;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import kontor.node.change.Stage;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.personal.Practice;
import kontor.node.personal.Practice.Person;
import kontor.seeds.TakesMinutes;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that open a store work on a shared one through its provider. */
@Tag("slow")
final class SharedStoreCommandsTest {
    @TempDir
    Path folder;

    private Path jar;

    @BeforeEach
    void compile() throws Exception {
        jar = Practice.SOURCES.jar(folder);
    }

    @Test
    void onAStoreThatNoCommandKnows() throws Exception {
        runAll(configure("kind = third"), "third/memory", "third/memory is not copied into a file");
    }

    @Test
    @TakesMinutes
    void onCassandra() throws Exception {
        try (var cassandra = CassandraServer.create(folder.resolve("cassandra"))) {
            cassandra.start();
            var settings = configure("""
                    kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", timeout = 60 s }""".formatted(cassandra.address().getPort()));
            assertThat(run("doctor").out()).contains("KON-3016", "Cassandra comes first", "run ./kontor schema");

            runAll(settings, "keyspace kontor", "nodetool snapshot");

            assertThat(run("doctor").out()).contains("keyspace kontor, 8 shards, tables as they should be");
        }
    }

    private String configure(String store) throws Exception {
        var settings = """
                kontor { shards = 8, cluster.port = %d, personal.keys = "%s", store { %s } }
                """.formatted(FreePorts.one(), folder.resolve("keys"), store);
        Files.writeString(folder.resolve("kontor.conf"), settings);
        return settings;
    }

    private void runAll(String settings, String place, String noBackup) throws Exception {
        assertThat(run("schema").out()).startsWith(place + ": tables of ");
        try (var stage = new Stage(folder, jar, settings)) {
            Practice.register(stage.operator(), new Person("ada", "Adalind Lovelace"));
        }

        assertThat(run("verify").out()).isEqualToIgnoringNewLines("all histories are intact");
        assertThat(run("check").out()).contains("can be deployed");
        assertThat(run("backtest", "--since", "1d").out())
                .contains("no difference")
                .doesNotContain("Not reproduced", " 0 runs");
        assertThat(run("forecast").out()).contains("If no further message arrives");
        assertThat(run("doctor").out())
                .contains("and their histories are intact", "personal keys", "every open run has its rule")
                .doesNotContain("data folder");
        assertThat(run("rebuild", "Client").err()).contains("1 row of Client rebuilt");
        assertThat(run("backup", folder.resolve("copy.db").toString()).err()).contains("KON-3006", noBackup);
    }

    private Printed run(String... command) {
        var options =
                Stream.of("--conf", folder.resolve("kontor.conf"), "--data", folder.resolve("data"), "--business", jar);
        return kontor(
                Stream.concat(Stream.of(command), options.map(Object::toString)).toArray(String[]::new));
    }
}
