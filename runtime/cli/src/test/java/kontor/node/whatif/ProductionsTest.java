package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.whatif.Hire.differences;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import kontor.node.change.Sources;
import kontor.node.change.Stage;
import kontor.seeds.Repeats;
import kontor.testkit.FreePorts;
import kontor.testkit.cassandra.CassandraServer;
import kontor.testkit.postgres.PostgresServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backtests and forecasts of productions that are clustered, renamed, restored or under flow control. */
@Tag("slow")
final class ProductionsTest {
    private static final String COLLECTING = """
            final Rule last = on($.Rental.ended, rental -> api.slack.send("yard", "last: " + rental.id()))
                    .debounce(seconds(1), rental -> rental.account());
            final Rule list = onBatch($.Rental.ended, rentals -> api.slack.send("yard", "back: " + rentals.size()))
                    .batch(8, seconds(1));
            """;

    @TempDir
    static Path shared;

    @TempDir
    Path folder;

    private static Path jar(Sources code) {
        return code.jar(shared);
    }

    private static Sources yard() {
        return Hire.sources(shared.resolve("ledger"));
    }

    private static Sources renamed(Sources yard) {
        return yard.edit("record Client(", "record Buyer(")
                .edit("$.Client", "$.Buyer")
                .edit("Client.java", "Buyer.java")
                .edit("public record Buyer(", "@Was(\"Client\") public record Buyer(")
                .edit("BigDecimal owed", "@Was(\"owed\") BigDecimal due")
                .edit(".owed", ".due")
                .edit("int days", "@Was(\"days\") int nights")
                .edit(".days()", ".nights()")
                .edit("final Rule bill", "@Was(\"bill\") final Rule charge")
                .edit("final Rule remind", "@Was(\"remind\") final Rule warn");
    }

    private static Sources dearer(Sources yard) {
        return yard.edit(Hire.PRICE, "money(\"12.50\")");
    }

    private JsonNode backtest(Sources code, String... source) {
        var jar = jar(code.file("notes.txt", "another release")).toString();
        var printed = kontor(
                Stream.concat(Stream.of("backtest", "--business", jar, "--since", "1d", "--json"), Stream.of(source))
                        .toArray(String[]::new));
        assertThat(printed.out()).as(printed.err()).isNotBlank();
        // Timing decides which messages a debounce or a batch combines.
        assertThat(printed.json().get("notReproduced"))
                .allMatch(one -> List.of("Yard.last", "Yard.list")
                        .contains(one.get("rule").asText()));
        return printed.json();
    }

    private static void assertAQuarterMore(JsonNode report, BigDecimal billed) {
        assertThat(report.at("/sums/0/noun").asText()).isEqualTo("Bill");
        assertThat(report.at("/sums/0/difference").decimalValue())
                .isEqualByComparingTo(billed.multiply(new BigDecimal("0.25")));
    }

    @Test
    void twoNodesOnPostgresAreReadThroughOneOfThemAndBesideThem()
            throws IOException, InterruptedException, SQLException {
        var server = PostgresServer.shared();
        var url = server.url(server.newDatabase()) + "?user=" + PostgresServer.USER + "&password=" + server.password();

        readCluster("kontor.store { kind = postgres, postgres.url = \"%s\" }\n".formatted(url), FreePorts.one());
    }

    @Test
    @Repeats({"ProductionsTest#twoNodesOnPostgresAreReadThroughOneOfThemAndBesideThem", "CassandraStoreContractTest"})
    void soAreTwoNodesOnCassandra() throws IOException, InterruptedException {
        int seed = FreePorts.one();
        var settings = """
                kontor.store { kind = cassandra, cassandra { contact-points = "127.0.0.1:%d", keyspace = hire, timeout = 60 s } }
                kontor.cluster { host = "127.0.0.1", seeds = "127.0.0.1:%d" }
                """.formatted(CassandraServer.shared().address().getPort(), seed);

        readCluster(settings, seed);
    }

    private void readCluster(String store, int firstPort) throws IOException, InterruptedException {
        var jar = jar(yard());
        var settings = store + "kontor { shards = 4, cluster.port = ";
        var home = Files.createDirectory(folder.resolve("first"));
        try (var first = new QuietNode(home, jar, settings + firstPort + " }");
                var second = new Stage(
                        Files.createDirectory(folder.resolve("second")), jar, settings + FreePorts.one() + " }")) {
            first.joinedBy(second.node());
            Hire.story(first);
            var billed = Hire.total(second.operator(), "Bill", "total");

            for (var source : List.of(
                    new String[] {"--url", second.operator().url()},
                    new String[] {"--conf", home.resolve("kontor.conf").toString()})) {
                assertThat(differences(backtest(yard(), source))).isEmpty();
                assertAQuarterMore(backtest(dearer(yard()), source), billed);
                assertThat(kontor("forecast", source[0], source[1], "--subject", "early")
                                .out())
                        .contains("Due to desk@example.com");
            }
        }
    }

    @Test
    void aRenameInTheEditedCodeIsNoDifference() throws IOException, InterruptedException {
        var reading = yard().edit("// rules", """
                        final Rule tell = on($.Rental.booked, rental -> {
                            var ended = next($.Rental.ended, $.Rental.id.is("r-15"), days(1)).orElseThrow();
                            var owing = db.list($.Client, where($.Client.owed.atLeast(money("1"))));
                            var client = db.get($.Client, owing.getFirst().id());
                            api.slack.send("yard", ended.days() + " " + owing.getLast().owed() + " " + client.owed());
                        });""");
        try (var stage = new QuietNode(folder, reading)) {
            var desk = stage.operator();
            Hire.story(stage);
            assertThat(desk.get("/runs?rule=Yard.tell").findValuesAsText("state"))
                    .containsExactly("completed");

            assertThat(differences(backtest(renamed(reading), "--url", desk.url())))
                    .isEmpty();
            assertAQuarterMore(
                    backtest(dearer(renamed(reading)), "--url", desk.url()), Hire.total(desk, "Bill", "total"));
        }
    }

    @Test
    void neitherIsOneThatProductionHasDeployedUnderASleepingRun() throws IOException, InterruptedException {
        try (var stage = new QuietNode(folder, jar(yard()))) {
            var desk = stage.operator();
            stage.happens("Rental.booked", "{'id':'asleep'}");
            stage.happens("Rental.ended", "{'id':'before','account':'a','days':2}");
            stage.deploy(jar(renamed(yard())));
            stage.happens("Rental.ended", "{'id':'after','account':'a','days':3}");

            assertThat(differences(backtest(renamed(yard()), "--url", desk.url())))
                    .isEmpty();
            assertAQuarterMore(backtest(dearer(renamed(yard())), "--url", desk.url()), new BigDecimal("50"));
            assertThat(kontor("forecast", "--url", desk.url()).out()).contains("Yard.warn", "Buyer.due", "2.50");
        }
    }

    @Test
    void aRestoredFolderHasThePastAndTheFutureOfItsSource() throws IOException, InterruptedException {
        var backup = folder.resolve("backup").toString();
        BigDecimal billed;
        try (var stage = new QuietNode(folder, jar(yard()), "kontor.backup.to = \"" + backup + "\"")) {
            Hire.story(stage);
            billed = Hire.total(stage.operator(), "Bill", "total");
        }
        var restored = folder.resolve("restored").toString();
        assertThat(kontor("restore", "--from", backup, "--data", restored).exit())
                .isZero();

        assertThat(differences(backtest(yard(), "--data", restored))).isEmpty();
        assertAQuarterMore(backtest(dearer(yard()), "--data", restored), billed);
        assertThat(kontor("forecast", "--data", restored, "--subject", "early").out())
                .contains("Due to desk@example.com");
    }

    @Test
    void runsThatHaveQueuedOrWereMergedAreNoDifference() throws IOException, InterruptedException {
        var gated = yard().edit("// rules", COLLECTING + """
                        final Rule count = on($.Rental.ended, rental -> db.upsert($.Client, "all", $.Client.rentals.plus(1)))
                                .concurrency(1).throttle(perSecond(20));""");
        try (var stage = new QuietNode(folder, gated)) {
            var desk = stage.operator();
            Hire.story(stage);

            assertThat(differences(backtest(gated, "--url", desk.url()))).isEmpty();
            assertAQuarterMore(backtest(dearer(gated), "--url", desk.url()), Hire.total(desk, "Bill", "total"));
        }
    }

    @Test
    void anotherDebounceOrBatchIsADifference() throws IOException, InterruptedException {
        var gated = yard().edit("// rules", COLLECTING);
        try (var stage = new QuietNode(folder, gated)) {
            var desk = stage.operator();
            var ended =
                    "{'specversion':'1.0','source':'yard','id':'%s','type':'Rental.ended','data':{'id':'r','account':'a','days':1}}";
            desk.write(
                    "POST",
                    "/events",
                    Stream.of(1, 2, 3, 4).map(ended::formatted).toList().toString());
            stage.settle();

            var edited =
                    gated.edit(".batch(8,", ".batch(2,").edit(".debounce(seconds(1), rental -> rental.account())", "");

            assertThat(differences(backtest(edited, "--url", desk.url())))
                    .containsExactly("Yard.last call +3 -0 ~0", "Yard.list call +1 -0 ~1");
        }
    }
}
