package kontor.node.change;

import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.kernel.release.ChangeReport;
import kontor.node.Businesses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A deployment objects where a row or a run could get a value that nobody has meant. */
@Tag("slow")
class DoubtfulFillsTest {
    @TempDir
    Path folder;

    private Stage withLoan(Sources first) throws Exception {
        var stage = new Stage(folder, first, "kontor.shards = 2");
        stage.operator().write("POST", "/db/Loan", "{'id':'a','percent':9}");
        return stage;
    }

    private static Sources loanWith(String fields, String values) {
        return Lender.FIRST.edit("/*fields*/", fields).edit("/*values*/", values);
    }

    private static List<String> objections(ChangeReport report) {
        return report.data().stream().map(ChangeReport.Data::line).toList();
    }

    private String backtest(Operator bank, String since, Sources next) {
        return kontor(
                        "backtest",
                        "--since",
                        since,
                        "--business",
                        next.jar(folder).toString(),
                        "--url",
                        bank.url())
                .toString();
    }

    @Test
    void aLateMigrationKeepsWhatTheHistoryShowsAsWrittenAndNamesTheRowsWhereItCannotTell() throws Exception {
        var early = loanWith(", int basisPoints, @Default(\"1\") int term, @Nullable String band", ", 0, 1, null");
        try (var stage = withLoan(Lender.FIRST)) {
            var bank = stage.operator();
            stage.deploy(early);
            bank.write("PATCH", "/db/Loan/a", "{'basisPoints':0,'term':1,'band':'low'}");
            bank.write("PATCH", "/db/Loan/a", "{'band':null}");

            var report = stage.deploy(early.edit("/*migrations*/", Lender.RATE + """
                    final Migration term = Migration.fill($.Loan.term, loan -> 12);
                    final Migration band = Migration.fill($.Loan.band, loan -> "high");"""));

            assertThat(objections(report)).hasSize(2).allMatch(line -> line.matches(".*on purpose.*'a'.*"));
            assertThat(report.isSafe(List.of("Loan.basisPoints", "Loan.term"))).isTrue();
            assertThat(bank.get("/db/Loan/a").at("/state/band").isNull()).isTrue();
        }
    }

    @Test
    void anEditedFunctionIsRefusedWhileRunsAreOpenAndRowsHaveItsEarlierResults() throws Exception {
        var second = Lender.SECOND.edit(
                "loan.percent() * 100);", "loan.percent() * FACTOR); static final Integer FACTOR = 100;");
        var edited = second.edit("FACTOR = 100", "FACTOR = 10");
        try (var stage = withLoan(Lender.FIRST)) {
            var bank = stage.operator();
            var run = bank.send("Loan.granted", "{'id':'b'}");
            bank.awaitState(run, "sleeping");
            stage.deploy(second);
            bank.write("PATCH", "/db/Loan/a", "{'basisPoints':1}");
            bank.write("PATCH", "/db/Loan/b", "{'percent':2}");

            assertThat(stage.deploy(second.edit("-put", "-set")).data()).isEmpty();
            assertThatThrownBy(() -> stage.deploy(edited))
                    .hasMessageContainingAll("Loan 'b'", "Lender.rate was edited");
            assertThat(objections(stage.deploy(second.edit("loan.percent() * FACTOR", "FACTOR * loan.percent()"))))
                    .as("only the node reads the histories")
                    .singleElement()
                    .asString()
                    .contains("edited", "'a', 'b'");

            bank.finish(run);
            assertThat(bank.count("Charge", "{'value':700}")).isOne();
            assertThat(stage.deploy(edited).data()).isEmpty();
            assertThat(bank.count("Loan", "{'basisPoints':700}")).isOne();
        }
    }

    @Test
    void anEditInALibraryCountsAsAnEditOfTheFunction() throws Exception {
        try (var stage = withLoan(Lender.FIRST)) {
            var bank = stage.operator();
            bank.awaitState(bank.send("Loan.granted", "{'id':'b'}"), "sleeping");
            stage.node().deploy(withLibrary(100));

            assertThatThrownBy(() -> stage.node().deploy(withLibrary(10)))
                    .hasMessageContaining("Lender.rate was edited");
        }
    }

    private Businesses withLibrary(int factor) {
        var library = new Sources(Map.of("org/rates/Rates.java", """
                package org.rates;
                public class Rates { public static int points(int percent) { return percent * Scale.factor; } }
                class Scale { static int factor = %d; }""".formatted(factor))).library(folder);
        var business = Lender.SECOND.edit("loan.percent() * 100", "org.rates.Rates.points(loan.percent())");
        return Businesses.load(List.of(business.jarUsing(folder, List.of(library)), library));
    }

    @Test
    void nothingIsComputedFromAnErasedNumber() throws Exception {
        var first = Lender.FIRST
                .edit("@Personal String name", "@Personal int age")
                .edit("db.find($.Loan, \"first\");", "var all = db.list($.Borrower, where()); sleep(days(1)); /*use*/");
        var required = first.edit("/*person*/", ", boolean minor")
                .edit("/*use*/", "all.getFirst().minor();")
                .edit(
                        "/*migrations*/",
                        "final Migration minor = Migration.fill($.Borrower.minor, it -> it.age() < 18);");
        try (var stage = withLoan(first)) {
            var bank = stage.operator();
            bank.write("POST", "/db/Borrower", "{'id':'baby','age':0}");
            bank.write("POST", "/db/Borrower", "{'id':'bob','age':50}");

            bank.write("POST", "/db/Borrower/bob/forget", "{}");
            var since = Instant.now().toString();
            var run = bank.send("Loan.promised", "{'id':'after'}");
            bank.awaitState(run, "sleeping");

            assertThat(backtest(bank, since, required.edit("var all =", "db.find($.Borrower, \"baby\"); var all =")))
                    .contains("cannot tell whether the personal values");
            assertThat(backtest(bank, since, required))
                    .contains("cannot tell", "Lender.promise: 'minor'", "may be erased");
            assertThatThrownBy(() -> stage.deploy(required)).hasMessageContainingAll("erased", "@Nullable", "('bob')");
            var optional = required.edit("boolean minor", "@Nullable Boolean minor");
            var report = stage.deploy(optional);

            assertThat(bank.get("/db/Borrower/baby").at("/state/minor").asBoolean())
                    .isTrue();
            assertThat(bank.get("/db/Borrower/bob").at("/state/minor").isNull()).isTrue();
            assertThat(report.lines()).anyMatch(line -> line.matches(".*promise: 0 move, 1 stay.*erased person.*"));

            var later = Instant.now().toString();
            bank.awaitState(bank.send("Loan.promised", "{'id':'later'}"), "sleeping");
            assertThat(backtest(bank, later, optional.edit("plus(1)", "plus(2)")))
                    .contains("no difference");
        }
    }

    @Test
    void aPrimitiveThatComesBackNamesTheRowsThatWereCreatedWithoutIt() throws Exception {
        var with = loanWith(", int fee, Terms terms", ", 0, null")
                .type("lender.Terms", "public record Terms(int days, boolean fixed) {}");
        try (var stage = new Stage(folder, with, "kontor.shards = 2")) {
            var bank = stage.operator();
            bank.write("POST", "/db/Loan", "{'id':'a','percent':9,'fee':5,'terms':{'days':1,'fixed':true}}");
            var without = with.edit(", int fee", "").edit(", 0, null", ", null").edit(", boolean fixed", "");
            stage.deploy(without);
            bank.write("PATCH", "/db/Loan/a", "{'percent':8}");
            bank.write("POST", "/db/Loan", "{'id':'b','percent':9,'terms':{'days':1}}");

            var report = stage.deploy(with);

            assertThat(objections(report))
                    .as("%s", report.lines())
                    .hasSize(2)
                    .allMatch(line -> line.matches(".*is back.*'b'.*"));
            assertThat(bank.count("Loan", "{'fee':5}")).isOne();

            stage.deploy(without);
            bank.write("DELETE", "/db/Loan/a", "");
            bank.write("POST", "/db/Loan", "{'id':'a','percent':9,'terms':{'days':1}}");
            stage.deploy(with);
            assertThat(bank.count("Loan", "{'fee':5}"))
                    .as("the fee of a deleted loan")
                    .isZero();
        }
    }

    @Test
    void copiesThatAMigrationDoesNotReachAreNamedEvenIfTheyCanBeRead() throws Exception {
        var bundle = "@Noun public record Bundle(String id, List<Loan> loans) {}";
        try (var stage = withLoan(Lender.FIRST.type("lender.Bundle", bundle))) {
            stage.operator().write("POST", "/db/Bundle", "{'id':'full','loans':[{'id':'a','percent':9}]}");
            stage.operator().write("POST", "/db/Bundle", "{'id':'empty','loans':[]}");

            var report = stage.deploy(loanWith(", @Nullable Integer basisPoints", ", null")
                    .type("lender.Bundle", bundle)
                    .edit("/*migrations*/", Lender.RATE));

            assertThat(objections(report)).singleElement().asString().contains("Bundle.loans", "('full')");
        }
    }
}
