package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.whatif.Hire.differences;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.file.NoFiles;
import kontor.kernel.port.Futures;
import kontor.kernel.provision.Settings;
import kontor.kernel.release.StoredPast;
import kontor.node.Businesses;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.cli.CommandLines.Printed;
import kontor.node.cli.client.NodeClient;
import kontor.node.cli.client.NodeInventory;
import kontor.node.release.Candidate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A yard has billed rentals, a clerk has settled and edited bills, and a schedule has dunned. Other code is played against that. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the first test.
class BacktestTest {
    @TempDir
    static Path folder;

    private static Path ledger;
    private static Sources yard;
    private static Path original;
    private static Path dearer;
    private static QuietNode stage;
    private static Operator operator;
    private static Instant half;

    @BeforeAll
    static void trade() throws IOException, InterruptedException {
        ledger = folder.resolve("ledger");
        yard = Hire.sources(ledger);
        original = yard.jar(folder);
        dearer = yard.edit(Hire.PRICE, "money(\"12.50\")").jar(folder);
        stage = new QuietNode(Files.createDirectory(folder.resolve("first")), original);
        operator = stage.operator();
        half = Hire.story(stage);
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static Printed backtest(Path jar, String... more) {
        var options = Stream.of("backtest", "--business", jar.toString(), "--url", operator.url());
        var since = List.of(more).contains("--since") ? Stream.<String>of() : Stream.of("--since", "2020-01-01");
        return kontor(Stream.of(options, since, Stream.of(more))
                .flatMap(Function.identity())
                .toArray(String[]::new));
    }

    private static JsonNode report(Path jar, int exit, String... more) {
        var printed = backtest(
                jar, Stream.concat(Stream.of("--json"), Stream.of(more)).toArray(String[]::new));
        assertThat(printed.exit()).as(printed.out() + printed.err()).isEqualTo(exit);
        return printed.json();
    }

    private static long deliveries(Operator node, String where) {
        return node.count("Delivery", where);
    }

    @Test
    void theSameCodeInAnotherJarReproducesEveryRunWithItsIdsTimesAndRandomNumbers() {
        var same = yard.file("notes.txt", "another release").jar(folder);

        for (var since : List.of("2020-01-01", half.toString())) {
            var report = report(same, 0, "--since", since);

            assertThat(report.get("differences")).isEmpty();
            assertThat(report.get("notReproduced")).isEmpty();
            assertThat(report.get("runs").asInt()).isGreaterThan(20);
        }
    }

    @Test
    void anEditedPriceGivesTheDifferenceThatASecondNodeWithThatPriceHas() throws IOException, InterruptedException {
        var report = report(dearer, 1);

        try (var second = new QuietNode(Files.createDirectory(folder.resolve("second")), dearer)) {
            var other = second.operator();
            Hire.story(second);
            long large = deliveries(other, "{'channel':'slack'}") - deliveries(operator, "{'channel':'slack'}");
            long dunned = deliveries(other, "{'subject':'Overdue'}") - deliveries(operator, "{'subject':'Overdue'}");
            long clients = Hire.rows(other, "Client").stream()
                    .filter(row -> !Hire.rows(operator, "Client").contains(row))
                    .count();
            assertThat(List.of(large, dunned))
                    .as("the story reaches both thresholds")
                    .allMatch(count -> count > 0);
            assertThat(differences(report))
                    .containsExactlyInAnyOrder(
                            "Yard.bill row +0 -0 ~" + (20 + clients),
                            "Yard.bill mail +0 -0 ~20",
                            "Yard.dun mail +" + dunned + " -0 ~0",
                            "Yard.large call +" + large + " -0 ~0");
            assertThat(report.at("/sums/0/difference").decimalValue())
                    .isEqualByComparingTo(
                            Hire.total(other, "Bill", "total").subtract(Hire.total(operator, "Bill", "total")));
            assertThat(report.at("/sums/1/difference").decimalValue())
                    .isEqualByComparingTo(
                            Hire.total(other, "Client", "owed").subtract(Hire.total(operator, "Client", "owed")));
        }
        assertThat(report.get("notReproduced")).isEmpty();
    }

    @Test
    void aPeriodBeginsWithTheRowsAsTheyWereAndEndsWhereItIsTold() {
        assertThat(report(dearer, 1, "--since", half.toString())
                        .at("/sums/0/rows")
                        .asInt())
                .isEqualTo(8);
        assertThat(report(dearer, 1, "--until", half.toString())
                        .at("/sums/0/rows")
                        .asInt())
                .isEqualTo(12);
    }

    @Test
    void aStepThatIsAddedBeforeOthersIsTheOnlyDifferenceAndItsBodyIsNotExecuted() throws IOException {
        var jar = yard.edit(
                        "// first",
                        "step(\"audit\", key -> post()); send($.Email.send, Mail.to(\"x@example.com\", \"copy\"));")
                .jar(folder);
        var last = operator.get("/events?limit=1");
        long posted = Files.size(ledger);

        var report = report(jar, 1);

        assertThat(differences(report))
                .containsExactlyInAnyOrder("Yard.bill mail +20 -0 ~0", "Yard.bill call +20 -0 ~0");
        assertThat(report.get("assumed").asInt()).isEqualTo(20);
        assertThat(operator.get("/events?limit=1")).isEqualTo(last);
        assertThat(ledger).hasSize(posted);
    }

    @Test
    void aNewFetchIsADifferenceAndWhatFollowsItIsUnknown() {
        var fetch = "api.fetch(kontor.sdk.api.FetchRequest.get(\"https://books.example\")); var bill = db.update";

        var report = report(yard.edit("var bill = db.update", fetch).jar(folder), 1);

        assertThat(differences(report)).containsExactly("Yard.settle call +1 -0 ~0");
        assertThat(report.get("notReproduced").findValuesAsText("reason")).containsOnly("unanswered");
    }

    @Test
    void aCallOutsideAStepIsStoppedAndItsRunsAreNotReproduced() throws IOException {
        long posted = Files.size(ledger);

        var report = report(
                yard.edit("var bill = db.update", "post(); var bill = db.update")
                        .jar(folder),
                1);

        assertThat(report.at("/notReproduced/0/reason").asText()).isEqualTo("outside");
        assertThat(report.get("notes").toString()).contains("FileOutputStream");
        assertThat(ledger).hasSize(posted);
    }

    @Test
    void aRuleThatIsRemovedTakesItsEffectsWithItAndCodeThatThrowsIsAFailure() {
        var edited = yard.edit(".when(bill -> bill.total().compareTo(money(\"55\")) > 0)", ".when(bill -> false)")
                .edit("var bill = db.update", "if (true) throw new IllegalStateException(); var bill = db.update");

        assertThat(differences(report(edited.jar(folder), 1)))
                .containsExactlyInAnyOrder(
                        "Yard.large call +0 -" + deliveries(operator, "{'channel':'slack'}") + " ~0",
                        "Yard.settle row +0 -0 ~2",
                        "Yard.settle call +0 -1 ~0",
                        "Yard.settle failure +1 -0 ~0");
    }

    @Test
    void theTableAndThePageSayHowMuchHigherTheBillsWouldHaveBeen() throws IOException {
        var page = folder.resolve("report.html");

        var printed = backtest(dearer, "--html", page.toString());

        var more = Hire.total(operator, "Bill", "total")
                .multiply(new BigDecimal("0.25"))
                .setScale(2, RoundingMode.UNNECESSARY);
        var sentence = "Bill.total would have been " + more + " higher, in 20 rows, for "
                + Hire.rows(operator, "Client").size() + " values of account.";
        assertThat(printed.out()).contains(sentence);
        assertThat(Files.readString(page)).contains(sentence, "<svg", "<rect").doesNotContain("<script");
    }

    @Test
    void correctionsOfAFolderCanBeImportedAndKeepARowThatAClerkHasEditedApart()
            throws IOException, InterruptedException {
        var own = Files.createDirectory(folder.resolve("bad"));
        try (var bad = new QuietNode(own, dearer)) {
            Hire.story(bad);
        }
        var file = own.resolve("fix.csv");

        var printed = kontor(
                "backtest",
                "--business",
                original.toString(),
                "--data",
                own.resolve("data").toString(),
                "--conf",
                own.resolve("kontor.conf").toString(),
                "--since",
                "1d",
                "--corrections",
                file.toString());

        assertThat(printed.exit()).as(printed.err()).isEqualTo(1);
        assertThat(Files.readAllLines(file)).hasSize(20).startsWith("id,total,$version");
        assertThat(Files.readAllLines(own.resolve("fix.changed.csv"))).hasSize(2);
        try (var again = new QuietNode(own, original)) {
            var url = again.operator().url();
            Map.of("fix.csv", "Bill", "fix.changed.csv", "Bill", "fix.Client.csv", "Client")
                    .forEach((name, noun) -> assertThat(
                                    kontor("import", noun, own.resolve(name).toString(), "--url", url)
                                            .exit())
                            .isZero());
            assertThat(Hire.total(again.operator(), "Bill", "total"))
                    .isEqualByComparingTo(Hire.total(operator, "Bill", "total"));
            assertThat(Hire.total(again.operator(), "Client", "owed"))
                    .isEqualByComparingTo(Hire.total(operator, "Client", "owed"));
        }
    }

    @Test
    void aCorrectionThatFollowsAMadeUpAnswerIsKeptApart() throws IOException {
        var jar = yard.edit(
                        "$.Bill.paid.to(true))",
                        "$.Bill.note.to(api.sql(\"books\").transaction(\"t\", String.class, _ -> { post(); return \"\"; })))")
                .jar(folder);
        long posted = Files.size(ledger);

        backtest(jar, "--corrections", folder.resolve("notes.csv").toString());

        assertThat(folder.resolve("notes.csv")).isEmptyFile();
        assertThat(Files.readAllLines(folder.resolve("notes.assumed.csv")))
                .hasSize(2)
                .startsWith("id,paid,note,$version");
        assertThat(ledger).hasSize(posted);
    }

    @Test
    void aForgottenPersonIsReportedAsThat() throws IOException, InterruptedException {
        var club = Sources.of("club", "Club")
                .type(
                        "club.Member",
                        "@Noun public record Member(String id, @Personal String name, int fee) { @Verb public record Joined(String id) {} }")
                .type("club.Club", """
                        public final class Club implements Business {
                            final Rule greet = on($.Member.joined, joined -> {
                                var member = db.get($.Member, joined.id());
                                send($.Email.send, Mail.text("club@example.com", "Hello", "Dear " + member.name()));
                            });
                        }""");
        var own = Files.createDirectory(folder.resolve("club"));
        var jar = club.edit("Dear ", "Hi ").jar(folder).toString();
        try (var node = new QuietNode(own, club)) {
            for (var id : List.of("ada", "bob")) {
                node.operator().write("POST", "/db/Member", "{'id':'%s','name':'Name of %<s','fee':1}".formatted(id));
                node.happens("Member.joined", "{'id':'" + id + "'}");
            }
            assertThat(kontor(
                                    "forget",
                                    "Member",
                                    "ada",
                                    "--url",
                                    node.operator().url())
                            .exit())
                    .isZero();

            var report = kontor(
                            "backtest",
                            "--business",
                            jar,
                            "--url",
                            node.operator().url(),
                            "--since",
                            "1d",
                            "--json")
                    .json();

            assertThat(differences(report)).as(report.toString()).containsExactlyInAnyOrder("Club.greet mail +0 -0 ~1");
            assertThat(report.get("notReproduced").findValuesAsText("reason"))
                    .isNotEmpty()
                    .containsOnly("forgotten");
            assertThat(report.toString()).doesNotContain("Name of ada");
        }
    }

    @Test
    void aPrunedTimeIsReportedAsThatAndTheRestIsCompared() throws IOException, InterruptedException {
        try (var node = new QuietNode(folder.resolve("pruned"), original);
                var client = new NodeClient(node.url(), null)) {
            node.happens("Rental.ended", "{'id':'old','account':'a','days':1}");
            assertThat(Futures.await(node.store().prune(Instant.now()))).isPositive();
            node.happens("Rental.ended", "{'id':'new','account':'a','days':2}");
            var inventory = new NodeInventory(client);
            var model = new Candidate(Businesses.load(List.of(dearer))).modelFor(inventory);
            var past = new StoredPast(node.store(), model, InstantSource.system(), 0, Duration.ZERO, true);
            var release = new Release(model, Settings.NONE, _ -> Optional.empty());

            var report = Fenced.inCommand(fence -> new Backtest(
                            new Production(past, inventory, ProductionFiles.of(() -> NoFiles.GIVEN)),
                            release,
                            Instant.EPOCH,
                            null,
                            _ -> {})
                    .run(fence, null));

            assertThat(report.notes()).singleElement().asString().contains("pruned");
            assertThat(report.sums())
                    .extracting(sum -> sum.noun() + " " + sum.difference())
                    .containsExactly("Bill 5.00", "Client 5.00");
        }
    }

    @Test
    void aPeriodInTheFutureAndAFileThatCannotBeWrittenAreRefusedBeforeTheWork() {
        assertThat(backtest(dearer, "--since", "2999-01-01").err()).contains("in the future");
        assertThat(backtest(dearer, "--html", folder.resolve("none/page.html").toString())
                        .err())
                .contains("KON-1981");
    }
}
