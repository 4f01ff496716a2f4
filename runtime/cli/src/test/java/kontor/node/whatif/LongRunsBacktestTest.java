package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.cli.CommandLines.Printed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loops that began before the period have charged 24 instead of 12 in it. */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the first test.
class LongRunsBacktestTest {
    private static final Sources BANK = Sources.of("bank", "Bank")
            .type(
                    "bank.Loan",
                    "@Noun public record Loan(String id, long owed) { @Verb public record Due(String id) {} }")
            .type("bank.Bank", """
                    public final class Bank implements Business {
                        final Rule bill = on($.Loan.created, loan -> {
                            while (true) {
                                db.update($.Loan, loan.id(), $.Loan.owed.plus(24));
                                sleep(days(30));
                            }
                        });
                        final Rule report = on($.Loan.due, loan -> step("report", key -> { "before".concat("" + RATE); }));
                        static final BigDecimal RATE = new BigDecimal("0.75");
                    }""");

    @TempDir
    static Path folder;

    private static QuietNode node;
    private static Instant since;
    private static Instant asleep;
    private static Instant until;

    @BeforeAll
    static void bill() throws Exception {
        node = new QuietNode(folder, BANK);
        var bank = node.operator();
        List.of("a", "b", "c").forEach(id -> bank.write("POST", "/db/Loan", "{'id':'" + id + "','owed':0}"));
        since = settled();
        bank.get("/runs?rule=Bank.bill")
                .get("items")
                .forEach(run -> bank.wake(run.get("id").asText()));
        asleep = settled();
        bank.send("Loan.due", "{'id':'a'}");
        until = settled();
    }

    /** Returns a time that no record shares, although a node's clock counts whole milliseconds. */
    private static Instant settled() {
        node.settle();
        var time = Instant.now().plusMillis(2);
        Operator.await(Instant::now, now -> now.isAfter(time.plusMillis(2)));
        return time;
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Printed backtest(Sources code, Instant from, String... more) {
        var options = Stream.of(
                "backtest",
                "--business",
                code.jar(folder).toString(),
                "--url",
                node.url(),
                "--since",
                from.toString(),
                "--until",
                until.toString());
        return kontor(Stream.concat(options, Stream.of(more)).toArray(String[]::new));
    }

    @Test
    void theFixIsPlayedAndItsCorrectionsLeaveOutTheRowsThatHaveChangedSince() {
        var files = Stream.of("fix.csv", "fix.json")
                .map(name -> folder.resolve(name).toString())
                .toList();
        for (var file : files) {
            assertThat(backtest(BANK.edit("24", "12"), since, "--corrections", file)
                            .out())
                    .contains("36", "lower, in 3 rows", "3 of its runs already differ before the period");
        }
        node.operator().write("PATCH", "/db/Loan/b", "{'owed':8}");
        // This payment happens to give the corrected value.
        node.operator().write("PATCH", "/db/Loan/c", "{'owed':36}");

        for (var file : files) {
            for (var option : List.of("--dry-run", "--no-rules")) {
                var printed =
                        kontor("import", "Loan", file.replace("fix.", "fix.assumed."), option, "--url", node.url());
                assertThat(printed.exit()).isOne();
                assertThat(printed.out() + printed.err())
                        .containsPattern("2 (would be )?refused")
                        .contains("at version 4, not 3");
            }
        }
        assertThat(node.operator().get("/db/Loan").findValuesAsText("owed")).containsExactly("36", "8", "36");
    }

    @Test
    void aLoopWithOtherStepsCannotBeTold() {
        var printed = backtest(BANK.edit("db.update", "db.get($.Loan, loan.id()); db.update"), since);

        assertThat(printed.exit()).isOne();
        assertThat(printed.out()).contains("cannot tell", "Bank.bill: 3").doesNotContain("no difference");
    }

    @Test
    void runsThatSleepThroughThePeriodCountOnlyIfTheyMightHaveWoken() {
        assertThat(verdict(BANK.edit("24", "12"))).isEqualTo("same");
        assertThat(verdict(BANK.edit("days(30)", "seconds(1)"))).isEqualTo("cannot_tell");
    }

    @Test
    void aChangedMessageThatIsDueAfterThePeriodCannotBeTold() {
        var later = BANK.edit(
                "sleep(days(30));", "sleep(days(30)); send($.Loan.due, new Loan.Due(loan.id()), in(days(14)));");

        assertThat(backtest(later, since).out()).contains("cannot tell", "due after the period");
    }

    @Test
    void theEditedBodyOfAStepCannotBeTold() {
        assertThat(verdict(BANK.edit("before", "after"))).isEqualTo("cannot_tell");
        assertThat(verdict(BANK.edit("0.75", "0.5"))).isEqualTo("cannot_tell");
    }

    private static String verdict(Sources code) {
        return backtest(code, asleep, "--json").json().get("verdict").asText();
    }
}
