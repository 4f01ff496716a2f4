package kontor.node.move;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import kontor.node.change.Stage;
import kontor.node.personal.Practice;
import kontor.node.personal.Practice.Person;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands and a node with the persons' keys in PostgreSQL. Each configuration has a folder with its file and its data. */
@Tag("slow")
final class KeysInDatabaseTest {
    private static final String OLD = "o".repeat(32);
    private static final String NEW = "n".repeat(32);

    private static Path jar;

    @TempDir
    Path folder;

    @BeforeAll
    static void compile(@TempDir Path sources) throws Exception {
        jar = Practice.SOURCES.jar(sources);
    }

    private static String newUrl() throws SQLException {
        var server = PostgresServer.shared();
        return server.url(server.newDatabase()) + "?user=" + PostgresServer.USER + "&password=" + server.password();
    }

    private static String keysIn(String url) {
        return "kontor.personal.postgres.url = \"" + url + "\"\n";
    }

    private String master(String keys) throws IOException {
        var file = Files.writeString(Files.createTempFile(folder, "master", ""), keys);
        return "kontor.personal.master-key-file = \"" + file + "\"\n";
    }

    private String conf(String name, String settings) throws IOException {
        var home = Files.createDirectories(folder.resolve(name));
        var text = "kontor { shards = 8, data = \"%s\" }\n%s".formatted(home.resolve("data"), settings);
        return Files.writeString(Files.createTempFile(home, "kontor", ".conf"), text)
                .toString();
    }

    private static Stage start(String conf) throws Exception {
        return new Stage(Path.of(conf).resolveSibling(""), jar, Files.readString(Path.of(conf)));
    }

    private static String succeeds(String... arguments) {
        var printed = kontor(arguments);
        assertThat(printed.exit()).as(printed.out() + printed.err()).isZero();
        assertThat(printed.out() + printed.err())
                .doesNotContain(PostgresServer.shared().password());
        return printed.out();
    }

    private static void adaStaysAndBobIsForgotten(String conf) throws Exception {
        try (var stage = start(conf)) {
            Practice.register(stage.operator(), new Person("ada", "Adalind Lovelace"));
            Practice.register(stage.operator(), new Person("bob", "Bobbin Forgettable"));
            stage.operator().write("POST", "/db/Client/bob/forget", "");
        }
    }

    private static void hasOnlyAda(String conf) throws Exception {
        try (var stage = start(conf)) {
            assertThat(stage.operator().get("/db/Client").toString())
                    .contains("Adalind", "bob")
                    .doesNotContain("Bobbin");
            assertThat(stage.operator().call("PATCH", "/db/Client/bob", "{'name':'Bobbin'}"))
                    .asString()
                    .contains("KON-3607");
        }
    }

    @Test
    void keysGoFromAFolderIntoADatabaseAndBack() throws Exception {
        var inFolder = conf("first", "");
        var inDatabase = conf("first", keysIn(newUrl()));
        adaStaysAndBobIsForgotten(inFolder);
        assertThatThrownBy(() -> start(inDatabase)).asString().contains("KON-3603", "has no keys");

        assertThat(succeeds("move", "--keys", "--conf", inFolder, "--to", inDatabase))
                .contains("person_keys");

        Files.move(folder.resolve("first/data/personal-keys"), folder.resolve("away"));
        hasOnlyAda(inDatabase);
        assertThat(kontor("doctor", "--conf", inDatabase, "--business", jar.toString())
                        .out())
                .contains("kontor_keys", "without a master key")
                .doesNotContain(PostgresServer.shared().password());
        var last = conf("last", "");
        succeeds("move", "--conf", inDatabase, "--to", last);
        hasOnlyAda(last);
    }

    @Test
    void aStoreOnPostgresTakesTheKeysIntoItsOwnSchema() throws Exception {
        var embedded = conf("first", master(OLD));
        var postgres =
                conf("second", "kontor.store { kind = postgres, postgres.url = \"" + newUrl() + "\" }\n" + master(OLD));
        adaStaysAndBobIsForgotten(embedded);

        assertThat(succeeds("move", "--conf", embedded, "--to", postgres)).contains("person_keys* in schema kontor of");

        hasOnlyAda(postgres);
        assertThat(folder.resolve("second/data/personal-keys")).doesNotExist();
    }

    @Test
    void theMasterKeyIsChangedAndABackupIsRestoredIntoAnotherDatabase() throws Exception {
        var backup = "kontor.backup.to = \"" + folder.resolve("backup") + "\"\n";
        var settings = keysIn(newUrl()) + backup;
        adaStaysAndBobIsForgotten(conf("first", settings + master(OLD)));

        assertThatThrownBy(() -> start(conf("first", settings + master(NEW))))
                .asString()
                .contains("KON-3608");
        hasOnlyAda(conf("first", settings + master(NEW + "\n" + OLD)));

        var restored = conf("restored", keysIn(newUrl()) + master(NEW));
        succeeds(
                "restore",
                "--conf",
                restored,
                "--from",
                folder.resolve("backup").toString(),
                "--data",
                folder.resolve("restored/data").toString());
        hasOnlyAda(restored);
        assertThat(folder.resolve("restored/data/personal-keys")).doesNotExist();
    }

    @Test
    void aFolderAndADatabaseTogetherAreRefused() throws Exception {
        var both = conf("both", keysIn("postgres://ada:hidden@127.0.0.1/keys") + "kontor.personal.keys = keys");

        assertThatThrownBy(() -> start(both))
                .asString()
                .contains("KON-1001", "is configured twice")
                .doesNotContain("hidden");
    }
}
