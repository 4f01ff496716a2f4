package kontor.node.sql;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.checkJar;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import kontor.node.Businesses;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data sources of a business in a jar, which is deployed again and has personal data. */
@Tag("slow")
class SqlReleasesTest {
    private static final Sources BOOKS =
            Sources.of("books", "Books").type("books.Client", """
                    @Noun public record Client(String id, @Personal String name) {
                        @Verb public record Bill(String id) {}
                    }""").type("books.Books", """
                    public final class Books implements Business {
                        record Entry(String text, @Secret @Nullable String pin) {}

                        final Rule bill = on($.Client.bill, bill -> {
                            var client = db.get($.Client, bill.id());
                            var entry = api.sql("books").transaction("post", Entry.class, connection -> {
                                connection.createStatement().execute("insert into ledger (invoice) values ('first')");
                                return new Entry("for " + client.name(), "pin-4711");
                            });
                            sleep(days(1));
                        });
                    }""");

    @TempDir
    Path folder;

    private static String bill(Operator operator, String id) {
        operator.write("POST", "/db/Client", "{'id':'" + id + "','name':'Lovelace'}");
        var run = operator.send("Client.bill", "{'id':'" + id + "'}");
        operator.awaitState(run, "sleeping");
        return run;
    }

    @Test
    void aNewReleaseClosesTheOldPoolAndASleepingRunMovesToTheEditedBody() throws Exception {
        var books = Database.in(PostgresServer.shared());
        CommitGate.createLedger(books);
        try (var stage = new Stage(folder, BOOKS, "kontor.shards = 4\n" + books.entry("books", ""))) {
            var run = bill(stage.operator(), "ada");
            assertThat(books.sessions("true")).isPositive();

            stage.deploy(BOOKS.edit("'first'", "'second'"));

            await(() -> books.sessions("true"), count -> count == 0);
            assertThat(stage.operator().finish(run).path("moves")).hasSize(1);
            bill(stage.operator(), "bob");
        }
        assertThat(books.column("select invoice from ledger")).containsExactly("first", "second");
        await(() -> books.sessions("true"), count -> count == 0);
    }

    @Test
    void aResultAboutAPersonIsEncryptedWithTheKeyThatForgettingDestroys() throws Exception {
        var books = Database.in(PostgresServer.shared());
        CommitGate.createLedger(books);
        try (var stage = new Stage(folder, BOOKS, "kontor.shards = 4\n" + books.entry("books", ""))) {
            var operator = stage.operator();
            var run = bill(operator, "ada");
            assertThat(operator.get("/runs/" + run).toString()).contains("for Lovelace");
            var stored = books.column("select result_json from kontor_steps").getFirst();
            assertThat(stored).startsWith("\"$personal:").doesNotContain("Lovelace");
            var key = stored.split(":", -1)[2];
            assertThat(keyFiles(key)).isPositive();

            operator.write("POST", "/db/Client/ada/forget", "");

            assertThat(operator.get("/runs/" + run).toString()).doesNotContain("Lovelace");
            assertThat(keyFiles(key)).isZero();
        }
    }

    private long keyFiles(String key) throws Exception {
        try (var files = Files.walk(folder.resolve("data/personal-keys"))) {
            return files.filter(file ->
                            file.toString().contains(key) && file.toFile().length() > 0)
                    .count();
        }
    }

    @Test
    void anEmbeddedDatabaseNeedsNoConfigurationAndHoldsNoSecret() throws Exception {
        var sources = BOOKS.edit("api.sql(", "api.sqlOrEmbedded(")
                .edit("@Personal ", "")
                .edit(
                        "connection -> {",
                        "connection -> { connection.createStatement().execute(\"create table if not exists ledger (invoice text)\");");
        try (var stage = new Stage(folder, sources)) {
            bill(stage.operator(), "ada");
            stage.deploy(sources.edit("'first'", "'second'"));
            bill(stage.operator(), "bob");
        }
        var books = new Database("jdbc:sqlite:" + folder.resolve("data/sql/books.db"), "", "");
        assertThat(books.column("select invoice from ledger")).containsExactly("first", "second");
        assertThat(books.column("select result_json from kontor_steps"))
                .hasSize(2)
                .allSatisfy(
                        result -> assertThat(result).contains("for Lovelace").doesNotContain("4711"));
    }

    @Test
    void twoReleasesWithTheirOwnDriversTakeTurnsAtAnEmbeddedDatabase() throws Exception {
        var books = new Database("jdbc:h2:" + folder.resolve("books"), "sa", "");
        books.execute("create table ledger (entry int auto_increment, invoice varchar(9))");
        var driver = Path.of(org.h2.Driver.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        var first = BOOKS.edit("sleep(days(1));", """
                sleep(days(1));
                api.sql("books").transaction("later", connection -> {
                    connection.unwrap(org.h2.jdbc.JdbcConnection.class);
                    connection.createStatement().execute("insert into ledger (invoice) values ('later')");
                });""");
        var second = first.edit("\"post\"", "\"renamed\"").edit("'first'", "'second'");
        try (var stage = new Stage(folder, BOOKS, "kontor.shards = 4\n" + books.entry("books", ""))) {
            stage.node().deploy(Businesses.load(List.of(first.jar(folder, org.h2.Driver.class), driver)));
            var staying = bill(stage.operator(), "ada");
            stage.node().deploy(Businesses.load(List.of(second.jar(folder, org.h2.Driver.class), driver)));
            bill(stage.operator(), "bob");
            assertThat(stage.operator().finish(staying).path("attempts").asInt())
                    .isOne();
            bill(stage.operator(), "eve");
        }
        assertThat(books.column("select invoice from ledger order by entry"))
                .containsExactly("first", "second", "later", "second");
    }

    @Test
    void aCheckNamesAnUnknownDataSourceAndAMissingDriver() throws Exception {
        try (var stage = new Stage(folder, BOOKS, "kontor.sql.books.url = \"jdbc:mariadb://127.0.0.1/books\"")) {
            var misspelt = checkJar(
                    stage.operator(), BOOKS.edit("sql(\"books", "sql(\"boks").jar(folder));
            assertThat(misspelt.exit()).isOne();
            assertThat(misspelt.out()).contains("KON-1240", "no data source 'boks'");

            var jar = BOOKS.jar(folder).toString();
            var checked =
                    kontor("check", "--business", jar, "--conf", folder + "/kontor.conf", "--data", folder + "/data");
            assertThat(checked.exit()).isOne();
            assertThat(checked.out()).contains("KON-4610", "the data source 'books'");
        }
    }
}
