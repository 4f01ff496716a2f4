package kontor.node.whatif;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import kontor.node.change.Sources;
import kontor.node.files.Studio;
import kontor.node.files.Visitor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backtest or a forecast reaches nothing outside on any thread, knows files and currencies, and names what it could not compare. */
@Tag("slow")
class WhatIfLimitsTest {
    @TempDir
    Path folder;

    private Sources firm(String rule) {
        return Sources.of("firm", "Firm").type("firm.Fee", """
                        @Noun public record Fee(String id, BigDecimal amount, Currency currency, @Nullable StoredFile meter) {
                            @Verb public record Asked(@Subject String id, Currency currency, StoredFile meter) {}
                        }""").type("firm.Firm", """
                        public final class Firm implements Business {
                            static final BigDecimal RATE = money("5");
                            static void post() {
                                try (var out = new java.io.FileOutputStream("%s", true)) { out.write(1); }
                                catch (java.io.IOException e) { throw new IllegalStateException(e); }
                            }
                            static void bill(Fee.Asked asked, BigDecimal amount) { db.create($.Fee, new Fee(asked.id(), amount, asked.currency(), null)); }
                            final Rule fee = on($.Fee.asked, asked -> { %s });
                        }""".formatted(
                        folder.resolve("ledger"), rule));
    }

    private static void ask(QuietNode node) {
        for (var currency : List.of("EUR", "JPY")) {
            node.happens(
                    "Fee.asked",
                    "{'id':'%1$s','currency':'%1$s','meter':'%2$s'}"
                            .formatted(currency, new Visitor(node.url(), "").upload("40")));
        }
    }

    private JsonNode backtest(Sources edited, String... source) {
        var options = Stream.of(
                "backtest",
                "--json",
                "--since",
                "2020-01-01",
                "--business",
                edited.jar(folder).toString(),
                "--corrections",
                folder.resolve("fix.csv").toString());
        return kontor(Stream.concat(options, Stream.of(source)).toArray(String[]::new))
                .json();
    }

    private String[] stored() {
        return new String[] {
            "--data",
            folder.resolve("data").toString(),
            "--conf",
            folder.resolve("kontor.conf").toString()
        };
    }

    @Test
    void aCallOnAnotherThreadIsStoppedInAForecastAndStillMadeByTheNode() throws Exception {
        var rule =
                "sleep(days(1)); java.util.concurrent.CompletableFuture.runAsync(() -> post()).exceptionally(_ -> null).join();";
        try (var node = new QuietNode(folder, firm(rule))) {
            ask(node);
            assertThat(kontor("forecast", "--url", node.url()).out())
                    .contains("FileOutputStream", "was stopped", "Firm.fee: 2 of its runs");
        }
        assertThat(kontor(Stream.concat(Stream.of("forecast"), Stream.of(stored()))
                                .toArray(String[]::new))
                        .out())
                .contains("was stopped");
        assertThat(folder.resolve("ledger")).doesNotExist();

        try (var node = new QuietNode(folder, firm(rule))) {
            kontor("forecast", "--url", node.url());
            node.operator()
                    .finish(node.operator()
                            .get("/runs?state=sleeping")
                            .at("/items/0/id")
                            .asText());
        }
        assertThat(folder.resolve("ledger")).hasSize(1);
    }

    @Test
    void aFallbackAfterAStoppedCallIsNamedAndKeptOutOfTheCorrections() throws Exception {
        var firm = firm("bill(asked, money(\"1\"));");
        var calling = firm.edit(
                "money(\"1\")",
                "java.util.concurrent.CompletableFuture.supplyAsync(() -> { post(); return money(\"2\"); }).exceptionally(_ -> money(\"7\")).join()");
        try (var node = new QuietNode(folder, firm)) {
            ask(node);

            var report = backtest(calling, "--url", node.url());

            assertThat(report.get("notes").toString()).contains("Firm.fee: 2 of its runs were running when a call");
            assertThat(report.get("sums").findValuesAsText("assumedRows")).containsExactly("1", "1");
            assertThat(folder.resolve("fix.csv")).isEmptyFile();
        }
    }

    @Test
    void amountsFromFilesAreAddedUpForEachCurrency() throws Exception {
        var firm = firm("sleep(days(1)); bill(asked, money(asked.meter().text()).multiply(money(\"1\")));");
        try (var node = new QuietNode(folder, firm)) {
            ask(node);
            var forecast = kontor("forecast", "--json", "--url", node.url()).json();
            assertThat(forecast.get("rules").toString()).contains("{\"Fee.amount EUR\":40,\"Fee.amount JPY\":40}");
            node.operator()
                    .get("/runs?state=sleeping")
                    .get("items")
                    .forEach(run -> node.operator().finish(run.get("id").asText()));

            var sums = backtest(firm.edit("money(\"1\")", "money(\"3\")"), "--url", node.url())
                    .get("sums");
            assertThat(sums.valueStream().map(sum -> sum.get("currency").asText() + " " + sum.get("difference")))
                    .containsExactly("EUR 80", "JPY 80");
        }
    }

    @Test
    void aRunWhoseFileIsGoneIsNotReproducedAndItsRowIsNoCorrection() throws Exception {
        var firm = firm("bill(asked, money(asked.meter().text()).multiply(money(\"1\")));");
        var dearer = firm.edit("money(\"1\")", "money(\"3\")");
        try (var node = new QuietNode(folder, firm)) {
            ask(node);
        }
        assertThat(backtest(dearer, stored()).get("sums")).hasSize(2);
        for (var content : Studio.filesIn(folder.resolve("data/files"))) {
            Files.delete(content);
        }

        var report = backtest(dearer, stored());

        assertThat(report.get("differences")).isEmpty();
        assertThat(report.get("notReproduced").findValuesAsText("reason")).containsOnly("file");
        assertThat(folder.resolve("fix.csv")).isEmptyFile();
        assertThat(folder.resolve("fix.surplus.csv.txt")).doesNotExist();
    }

    @Test
    void aStepOfAChangedRuleIsNamedAndWhatRestsOnItIsKeptOutOfTheCorrections() throws Exception {
        var firm = firm(
                "var rate = step(\"rate\", BigDecimal.class, key -> RATE); if (asked.id().length() > 0) bill(asked, rate);");
        try (var node = new QuietNode(folder, firm)) {
            ask(node);

            var unseen = backtest(firm.edit("money(\"5\")", "money(\"500\")"), "--url", node.url());
            var changed = backtest(
                    firm.edit("length() > 0) bill(asked, rate)", "equals(\"EUR\")) bill(asked, rate.negate())"),
                    "--url",
                    node.url());

            assertThat(unseen.get("notes").toString()).contains("Firm.fee: 2 of its runs have step rate");
            assertThat(changed.get("sums").findValuesAsText("assumedRows")).containsExactly("1", "1");
            assertThat(folder.resolve("fix.csv")).isEmptyFile();
            assertThat(folder.resolve("fix.surplus.csv.txt")).doesNotExist();
            assertThat(folder.resolve("fix.assumed.surplus.csv.txt")).hasContent("JPY");
        }
    }

    @Test
    void aRowThatRestsOnTheStepOfAnotherRunIsKeptOutOfTheCorrections() throws Exception {
        var firm = firm("""
                bill(asked, asked.id().equals("EUR") ? step("rate", BigDecimal.class, key -> RATE) : db.get($.Fee, "EUR").amount().multiply(money("700")));""");
        try (var node = new QuietNode(folder, firm)) {
            ask(node);

            backtest(firm.edit("money(\"5\")", "money(\"6\")").edit("700", "900"), "--url", node.url());

            assertThat(folder.resolve("fix.csv")).isEmptyFile();
            assertThat(folder.resolve("fix.assumed.csv")).content().contains("JPY");
        }
    }

    @Test
    void aValueThatIsReadOutsideAStepIsNamedAndKeptOutOfTheCorrections() throws Exception {
        var rate = Files.writeString(folder.resolve("rate"), "10");
        var firm = firm("bill(asked, money(java.nio.file.Files.readString(java.nio.file.Path.of(\"" + rate + "\"))));");
        try (var node = new QuietNode(folder, firm)) {
            ask(node);
            Files.writeString(rate, "99");

            var report = backtest(firm.edit("money(\"5\")", "money(\"6\")"), "--url", node.url());

            assertThat(report.get("notes").toString()).contains("may read a value outside a step", "Files.readString");
            assertThat(folder.resolve("fix.csv")).isEmptyFile();
        }
    }
}
