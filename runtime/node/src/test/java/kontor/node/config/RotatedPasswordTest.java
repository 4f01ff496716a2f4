package kontor.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import kontor.kernel.port.Meters;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class RotatedPasswordTest {
    @TempDir
    Path folder;

    @Test
    void theStoreAndTheKeysConnectWithTheNewPasswordAlsoWhileItsFileIsBeingReplaced() throws Exception {
        var server = PostgresServer.shared();
        var database = server.newDatabase();
        server.execute(
                database,
                "CREATE ROLE rotated LOGIN PASSWORD 'first'; GRANT CREATE ON DATABASE " + database + " TO rotated");
        var file = Files.writeString(folder.resolve("password"), "first\n");
        var config = NodeConfig.load(
                Files.writeString(folder.resolve("kontor.conf"), """
                kontor {
                  shards = 2
                  store { kind = postgres, postgres { url = "%1$s?user=rotated", password-file = "%2$s" } }
                  personal.postgres { url = "%1$s?user=rotated", password-file = "%2$s", schema = apart }
                }""".formatted(server.url(database), file)), Map.of());

        server.execute(database, "ALTER ROLE rotated PASSWORD 'second'");
        Files.writeString(file, "second\n");
        connect(config);

        Files.writeString(file, "");
        connect(config);
        Files.delete(file);
        connect(config);
    }

    private static void connect(NodeConfig config) {
        try (var store = config.store().open(config.site(), List.of(), Meters.NONE);
                var keys = config.personalKeys().storage().orElseThrow().open(_ -> {})) {
            assertThat(store.trouble()).isNull();
            assertThat(keys.root()).isEmpty();
        }
    }
}
