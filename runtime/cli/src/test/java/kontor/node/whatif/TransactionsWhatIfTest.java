package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static kontor.node.whatif.Hire.differences;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.pekko.PekkoNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A theatre has sold six pairs of seats to competing buyers, with a transaction each. One order was paid while it was about to expire. In two
 * races the run that began first has lost, whereas a copy would let it win. One purchase has needed a deposit that was sent after it.
 */
@Tag("slow")
@SuppressWarnings("NullAway.Init") // Set before the first test.
class TransactionsWhatIfTest {
    private static final String FEE = "money(\"1.00\")";
    private static final int PAIRS = 6;

    @TempDir
    static Path folder;

    private static Sources theatre;
    private static QuietNode stage;
    private static Operator node;

    /** A time after the purchase of a buyer who has been forgotten. */
    private static Instant opening;

    private static Sources sources(Path gates) {
        return Sources.of("theatre", "Office")
                .type("theatre.Wallet", "@Noun public record Wallet(String id, @AtLeast(0) BigDecimal balance) {}")
                .type("theatre.Seat", "@Noun public record Seat(String id, @Nullable String order) {}")
                .type("theatre.Purchase", """
                        @Noun public record Purchase(String id, @Personal String name, String status) {
                            @Verb public record Placed(@Subject String id, @Personal String name, String wallet, int pair, boolean slow) {}
                            @Verb public record Paid(String id) {}
                            @Verb public record Lapsed(@Subject String clerk, String order) {}
                            @Verb public record Tipped(String id, String from, String to) {}
                            @Verb public record Pledged(String id) {}
                            @Verb public record Deposited(@Subject String wallet) {}
                        }""")
                .type("theatre.Office", """
                        public final class Office implements Business {
                            static void awaitGate(String name) {
                                step("gate", key -> { while (!new java.io.File("%s", name).exists()) Thread.sleep(5); });
                            }
                            final Rule sell = on($.Purchase.placed, order -> {
                                if (order.slow()) awaitGate(order.id());
                                var fee = %s;
                                db.atomically(tx -> {
                                    for (var seat : List.of(order.pair() + "a", order.pair() + "b")) {
                                        tx.require($.Seat, seat, where($.Seat.order.missing()));
                                        tx.update($.Seat, seat, $.Seat.order.to(order.id()));
                                    }
                                    tx.update($.Wallet, order.wallet(), $.Wallet.balance.minus(money("10.00").add(fee)));
                                    tx.update($.Wallet, "house", $.Wallet.balance.plus(fee));
                                    tx.create($.Purchase, new Purchase(order.id(), order.name(), "held"));
                                });
                            });
                            final Rule print = on($.Seat.updated,
                                    seat -> send($.Email.send, Mail.text("print@example.com", seat.id(), "for " + seat.order())));
                            final Rule pay = on($.Purchase.paid,
                                    paid -> db.tryUpdate($.Purchase, paid.id(), where($.Purchase.status.is("held")), $.Purchase.status.to("paid")));
                            final Rule expire = on($.Purchase.lapsed, lapsed -> {
                                awaitGate(lapsed.clerk());
                                db.tryUpdate($.Purchase, lapsed.order(), where($.Purchase.status.is("held")), $.Purchase.status.to("expired"));
                            });
                            static void move(String from, String to, String amount) {
                                db.atomically(tx -> {
                                    tx.update($.Wallet, from, $.Wallet.balance.minus(money(amount)));
                                    tx.upsert($.Wallet, to, $.Wallet.balance.plus(money(amount)));
                                });
                            }
                            final Rule deposit = on($.Purchase.deposited,
                                    deposit -> db.update($.Wallet, deposit.wallet(), $.Wallet.balance.plus(money("20.00"))));
                            final Rule tip = on($.Purchase.tipped, tip -> move(tip.from(), tip.to(), "9.00"));
                            final Rule donate = on($.Purchase.pledged, pledge -> {
                                sleep(days(2));
                                move("house", "charity", "3.00");
                                db.tryUpdate($.Purchase, pledge.id(), where($.Purchase.status.is("paid")), $.Purchase.status.to("used"));
                                db.tryUpdate($.Purchase, pledge.id(), where($.Purchase.status.is("paid")), $.Purchase.status.to("twice"));
                                move("house", "charity", "1000.00");
                            });
                        }""".formatted(gates, FEE));
    }

    @BeforeAll
    static void trade() throws IOException, InterruptedException {
        theatre = sources(folder);
        stage = new QuietNode(folder, theatre);
        node = stage.operator();
        node.write("POST", "/db/Wallet", "{'id':'house','balance':0}");
        IntStream.rangeClosed(0, PAIRS).forEach(pair -> {
            node.write("POST", "/db/Wallet", "{'id':'w%d','balance':%d}".formatted(pair, pair == PAIRS ? 0 : 20));
            Stream.of("a", "b").forEach(seat -> node.write("POST", "/db/Seat", "{'id':'" + pair + seat + "'}"));
        });
        stage.happens("Purchase.placed", order("gone", 0, false));
        assertThat(kontor("forget", "Purchase", "gone", "--url", node.url()).exit())
                .isZero();
        stage.settle();
        opening = Operator.await(PekkoNode.CLOCK::instant, Instant.now()::isBefore);

        overtake("Purchase.placed", order("slow", 1, true), "slow", "Purchase.placed", order("quick", 1, false));
        overtake("Purchase.lapsed", "{'clerk':'clerk','order':'quick'}", "clerk", "Purchase.paid", "{'id':'quick'}");
        overtake(
                "Purchase.placed",
                order("funded", PAIRS, true),
                "funded",
                "Purchase.deposited",
                "{'wallet':'w%d'}".formatted(PAIRS));
        IntStream.range(0, 4 * (PAIRS - 2))
                .parallel()
                .forEach(n -> node.send("Purchase.placed", order("o" + n, 2 + n / 4, false)));
        stage.settle();
        stage.happens("Purchase.tipped", "{'id':'quick','from':'w1','to':'usher'}");
        stage.happens("Purchase.pledged", "{'id':'quick'}");
    }

    private static String order(String id, int pair, boolean slow) {
        return "{'id':'%s','name':'Name of %<s','wallet':'w%d','pair':%<d,'slow':%b}".formatted(id, pair, slow);
    }

    /** Holds the run of the first message at its gate until that of the second has ended. */
    private static void overtake(String firstType, String first, String gate, String secondType, String second)
            throws IOException {
        node.send(firstType, first);
        node.awaitState(node.send(secondType, second), "completed");
        Files.createFile(folder.resolve(gate));
        stage.settle();
    }

    @AfterAll
    static void stop() {
        stage.close();
    }

    private static JsonNode backtest(Sources code, Instant since, String... more) {
        var options = Stream.of(
                "backtest",
                "--json",
                "--url",
                node.url(),
                "--since",
                since.toString(),
                "--business",
                code.jar(folder).toString());
        var printed = kontor(Stream.concat(options, Stream.of(more)).toArray(String[]::new));
        assertThat(printed.exit()).as(printed.err()).isBetween(0, 1);
        return printed.json();
    }

    @Test
    void unchangedCodeReproducesTransactionsThatHaveWonAndLostAndTheRunsOfEachOfTheirEntities() {
        var report = backtest(theatre.file("notes.txt", "another release"), opening);

        assertThat(report.get("differences")).isEmpty();
        assertThat(report.get("notReproduced")).isEmpty();
        assertThat(Hire.total(node, "Wallet", "balance")).isEqualByComparingTo(BigDecimal.valueOf(10 * (PAIRS + 1)));
    }

    @Test
    void aLowerFeeCorrectsTheWalletsOfTheWinnersAndNoSeat() throws IOException {
        var file = folder.resolve("fees.csv");

        var report = backtest(theatre.edit(FEE, "money(\"0.25\")"), opening, "--corrections", file.toString());

        assertThat(differences(report)).containsExactly("Office.sell row +0 -0 ~" + (PAIRS + 1));
        assertThat(report.get("notReproduced")).isEmpty();
        assertThat(report.at("/sums/0/difference").decimalValue()).isZero();
        assertThat(Files.readAllLines(file).stream()
                        .map(line -> line.substring(0, line.lastIndexOf(',')).replaceFirst("(\\.\\d)0$", "$1")))
                .containsExactly(
                        "id,balance", "house,2.5", "w1,0.75", "w2,9.75", "w3,9.75", "w4,9.75", "w5,9.75", "w6,9.75");
    }

    @Test
    void anUnchangedTransactionThatAHigherFeeMakesFailIsMissingFromAllItsEntities() {
        var report = backtest(theatre.edit(FEE, "money(\"2.00\")"), opening);

        assertThat(differences(report))
                .containsExactlyInAnyOrder("Office.sell row +0 -0 ~" + (PAIRS + 1), "Office.tip row +0 -1 ~0");
        assertThat(report.get("notReproduced")).isEmpty();
    }

    @Test
    void aChangedConditionalWriteDiffersOnlyWhereItHasWon() {
        var report =
                backtest(theatre.edit("to(\"paid\")", "to(\"settled\")").edit("\"expired\"", "\"lapsed\""), opening);

        assertThat(differences(report)).containsExactly("Office.pay row +0 -0 ~1");
        assertThat(report.at("/differences/0/examples/0/wouldBe/status").asText())
                .isEqualTo("settled");
    }

    @Test
    void aWriteThatWasRefusedDiffersIfItsChangedConditionHolds() {
        var report = backtest(
                theatre.edit(
                        "lapsed.order(), where($.Purchase.status.is(\"held\"))",
                        "lapsed.order(), where($.Purchase.status.is(\"paid\"))"),
                opening);

        assertThat(differences(report)).containsExactly("Office.expire row +0 -0 ~1");
    }

    @Test
    void anEntityThatAnErasedTransactionHasWrittenGetsNoCorrection() throws IOException {
        var file = folder.resolve("all.csv");

        var report = backtest(theatre.edit(FEE, "money(\"0.25\")"), Instant.EPOCH, "--corrections", file.toString());

        assertThat(Files.readString(file)).contains("w2").doesNotContain("house");
        assertThat(report.get("notReproduced").findValuesAsText("reason")).contains("forgotten");
    }

    @Test
    void aForecastListsTheWritesThatWouldBeCommittedAndLeavesProductionAlone() {
        var wallets = Hire.rows(node, "Wallet");

        var report = kontor("forecast", "--json", "--url", node.url(), "--subject", "quick")
                .json();

        assertThat(report.get("next").findValuesAsText("what"))
                .map(what -> what.replaceFirst(" \\{.*", ""))
                .containsExactlyInAnyOrder("Wallet house updated", "Wallet charity created", "Purchase quick updated");
        assertThat(report.get("notes").toString()).contains("Office.donate", "refused");
        assertThat(Hire.rows(node, "Wallet")).isEqualTo(wallets);
    }
}
