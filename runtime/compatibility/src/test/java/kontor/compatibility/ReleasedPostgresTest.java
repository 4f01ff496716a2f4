package kontor.compatibility;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import kontor.testkit.FreePorts;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.PGConnection;

/** The PostgreSQL databases of earlier releases, and their backups, open whole on a real server. */
@Tag("slow")
@Isolated
class ReleasedPostgresTest {
    private static final Pattern COPY = Pattern.compile("(?msd)^(COPY [^\\n]* FROM stdin;)\\n(.*?)^\\\\\\.$");
    private static final String LOCATION = """
            kontor.store { kind = postgres, postgres.url = "%s?user=%s&password=%s" }
            kontor.cluster { host = "127.0.0.1", port = %d }
            kontor.files.place = "%s"
            """;

    @TempDir
    Path folder;

    private final PostgresServer server = PostgresServer.shared();

    static List<ReleasedStore> databases() throws IOException {
        return ReleasedStore.all("postgres");
    }

    static List<ReleasedStore> backups() throws IOException {
        return ReleasedStore.backedUp("postgres");
    }

    @ParameterizedTest
    @MethodSource("databases")
    void aDatabaseOpensWhole(ReleasedStore store) throws Exception {
        var database = server.newDatabase();
        store.unpackData(folder);
        load(database, Files.readString(folder.resolve("dump.sql")));
        var upgrade = upgrade(store, database);

        upgrade.useCopyAsProduction();

        upgrade.assertNothingIsLost();
    }

    @ParameterizedTest
    @MethodSource("backups")
    void aBackupIsRestoredWholeIntoAnEmptyDatabase(ReleasedStore store) throws Exception {
        var upgrade = upgrade(store, server.newDatabase());

        upgrade.restore();

        upgrade.assertNothingIsLost();
    }

    private Upgrade upgrade(ReleasedStore store, String database) throws IOException {
        var location = LOCATION.formatted(
                server.url(database), PostgresServer.USER, server.password(), FreePorts.one(), folder.resolve("files"));
        return new Upgrade(store, folder, location);
    }

    /** Loads the output of pg_dump, without its commands for psql and without its owner, whom this server does not know. */
    private void load(String database, String dump) throws IOException, SQLException {
        var script = dump.replaceAll("(?m)^(\\\\(un)?restrict .*|ALTER .* OWNER TO postgres;)$", "");
        try (var connection = server.connect(database);
                var statement = connection.createStatement()) {
            var copier = connection.unwrap(PGConnection.class).getCopyAPI();
            int done = 0;
            for (var copy : COPY.matcher(script).results().toList()) {
                statement.execute(script.substring(done, copy.start()));
                copier.copyIn(copy.group(1), new StringReader(copy.group(2)));
                done = copy.end();
            }
            statement.execute(script.substring(done));
        }
    }
}
