package kontor.node.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import kontor.kernel.release.ChangeReport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No run reads a 0 or null for a component that its data lacks, or a number that its type has cut. */
final class InventedValuesTest {
    private static final String LOAN = """
            @Noun public record Loan(String id, [[int|BigDecimal]] rate, [[int|@Nullable Integer]] months, List<Part> parts, Limit limit,
                    [[long cents|int points, @Nullable String town, @Default("de") String language]]) implements Bank.Priced {
                public record Limit(int total[[|, int cap]]) { [[|public Limit { total = Math.min(total, cap); }]] }
                public record Part(String name[[|, int fee]]) {}
                @Verb public record Paid(String id[[|, int tip]]) {}
                public int price() { return [[0|points]]; }
            }""";

    private static final String MEMBERS = """
            interface Priced { int price(); }
            record Score(int value[[|, @Nullable String source]]) {}
            static final Comparator<Loan> ORDER = Comparator.comparing(Loan::[[id|points]]);
            static final Map<String, java.util.function.ToIntFunction<Loan>> FEES = new HashMap<>();
            static { FEES.put("late", loan -> [[0|loan.points()]]); }
            static void stay() { note("greeting", "[[Hi|Hello]]"); nap(); }
            """;

    private static final String READS_NEW = """
            payload: nap(); [[|note("x", loan.points());]]
            nullable: nap(); [[|note("x", loan.town());]]
            nested: nap(); [[|loan.parts().stream().mapToInt(Loan.Part::fee).sum();]]
            pattern: nap(); [[|if (loan.parts().get(0) instanceof Loan.Part(var name, var fee)) note(name, fee);]]
            viaInterface: nap(); Priced priced = loan; priced.price();
            comparator: nap(); Collections.max(List.of(loan), ORDER);
            table: nap(); FEES.get("late").applyAsInt(loan);
            inStep: nap(); [[|step("bill", Integer.class, key -> loan.points());]]
            stored: nap(); [[|db.upsert($.Loan, loan);]]
            printed: nap(); note("x", loan.id().isEmpty() ? "" : "is " + loan);
            printedParts: nap(); note("x", loan.parts());
            listInStep: var all = db.list($.Loan, where()); nap(); step("log", String.class, key -> all.toString());
            compared: var before = db.find($.Loan, "l"); nap(); before.equals(Optional.empty());
            constructor: nap(); loan.limit().total();
            mailed: nap(); send($.Email.send, Mail.to("a@example.com", "points", loan));
            result: var score = step("score", Score.class, key -> new Score(1[[|, "bureau"]])); nap(); [[|note("x", score.source());]]
            """;

    private static final String READS_KNOWN = """
            untouched: nap(); note("x", loan.id() + loan.rate() + loan.parts().get(0).name());
            defaulted: nap(); [[|note("x", loan.language());]]
            onlyWritten: nap(); [[|db.update($.Loan, loan.id(), $.Loan.points.to(5));]]
            listed: var all = db.list($.Loan, where()); nap(); note("x", all.stream().map(Loan::id).toList());
            otherTemplate: nap(); send($.Email.send, Mail.to("a@example.com", "plain", loan));
            unreadResult: var score = step("score", Score.class, key -> new Score(1[[|, "bureau"]])); nap(); note("x", score.value());
            """;

    private static final String OTHERS = """
            readsGone: stay(); [[db.get($.Loan, "l").cents();|]]
            writesGone: stay(); [[db.update($.Loan, "l", $.Loan.cents.plus(5));|]]
            filtersGone: stay(); [[db.count($.Loan, where($.Loan.cents.above(5)));|]]
            atomicallyGone: stay(); [[db.atomically(tx -> tx.update($.Loan, "l", $.Loan.cents.plus(5)));|]]
            cuts: stay(); db.get($.Loan, "l").rate();
            cutsInList: stay(); db.list($.Loan, where()).get(0).rate();
            zeroes: stay(); db.get($.Loan, "l").months();
            keepsOut: stay(); db.get($.Loan, "l").id();
            wroteGone: [[db.update($.Loan, "l", $.Loan.cents.to(100L));|]] stay(); db.get($.Loan, "l");
            ownPayload: stay(); [[loan.cents();|]]
            keepsParts: stay(); db.update($.Loan, "l", $.Loan.parts.to(loan.parts()));
            replacesParts: stay(); [[db.atomically(tx -> tx.update($.Loan, "l", $.Loan.parts.to(List.of(new Loan.Part("b")))));|]]
            forcedZero: nap(); [[|loan.points();]]
            forcedNull: nap(); [[|loan.town();]]
            earlyObject: nap(); note("x", next($.Loan.paid, about("l"), days(1)));
            earlyUpdate: nap(); [[|next($.Loan.updated, about("l"), days(1));]]
            earlyEvent: nap(); next($.Loan.paid, about("l"), days(1)).orElseThrow()[[|.tip()]];
            """;

    @AutoClose
    private static EditedLoans bank;

    private static Map<String, ChangeReport.Runs> predicted;

    @BeforeAll
    static void deployUnderSleepingRuns(@TempDir Path folder) throws Exception {
        var rules = (READS_NEW + READS_KNOWN + OTHERS).replace("\n", " note(NAME, \"[[old|new]]\");\n");
        var templates = Map.of(
                "templates/points.txt",
                "Subject: Bill\n\n{{ loan.[[id|points]] }}",
                "templates/plain.txt",
                "Subject: Bill\n\n{{ loan.id }}");
        bank = new EditedLoans(
                folder,
                LOAN,
                MEMBERS,
                rules,
                templates,
                "{'id':'l','rate':12,'months':6,'parts':[{'name':'a'}],'cents':100,'limit':{'total':50}}");
        bank.operator().send("Loan.paid", "{'id':'l'}");
        predicted = bank.deploy(2);
        bank.operator().write("PATCH", "/db/Loan/l", "{'rate':7.9,'months':null,'parts':[{'name':'a','fee':9}]}");
    }

    static Stream<String> readsNew() {
        return EditedLoans.names(READS_NEW);
    }

    static Stream<String> readsKnown() {
        return EditedLoans.names(READS_KNOWN);
    }

    @ParameterizedTest
    @MethodSource("readsNew")
    void aRunStaysIfTheNewCodeReadsAComponentThatItsRecordLacks(String rule) {
        assertThat(predicted.get(rule).reason()).as(rule).contains("has no '", "Migration.fill");
        bank.end(rule);
        assertThat(bank.note(rule)).isEqualTo("old");
    }

    @ParameterizedTest
    @MethodSource("readsKnown")
    void aRunMovesIfTheNewCodeReadsOnlyWhatItsRecordHas(String rule) {
        assertThat(predicted.get(rule).reason()).as(rule).isNull();
        bank.end(rule);
        assertThat(bank.note(rule)).isEqualTo("new");
    }

    @ParameterizedTest
    @CsvSource({
        "readsGone, cents",
        "writesGone, cents",
        "filtersGone, cents",
        "atomicallyGone, cents",
        "cuts, rate",
        "cutsInList, rate",
        "zeroes, months"
    })
    void oldCodeThatCannotHaveTheTrueValueIsBlockedAsTheCheckSaid(String rule, String field) {
        assertThat(predicted.get(rule).blocked()).isOne();
        assertThat(predicted.get(rule).reason()).contains("Loan." + field);
        assertThat(bank.end(rule).path("error").toString()).contains("KON-5110", field);

        bank.operator().write("POST", "/runs/" + bank.run(rule) + "/retry?newest=true", "");

        bank.operator().awaitState(bank.run(rule), "completed");
        assertThat(bank.note(rule)).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"keepsOut", "ownPayload"})
    void oldCodeContinuesIfItReadsNoChangedComponentOfARow(String rule) {
        assertThat(predicted.get(rule).blocked()).isZero();
        bank.end(rule);
        assertThat(bank.note(rule)).isEqualTo("old");
    }

    @Test
    void oldCodeDoesNotEraseTheNewComponentsOfNestedRecords() {
        assertThat(bank.end("keepsParts").get("state").asText()).isEqualTo("completed");
        assertThat(bank.end("replacesParts").path("error").toString()).contains("KON-5110", "Loan.parts");
        assertThat(bank.operator().get("/db/Loan/l").at("/state/parts/0/fee").asInt())
                .isEqualTo(9);
    }

    @Test
    void oldCodeThatHasOnlyWrittenARemovedComponentInThePastContinues() {
        bank.end("wroteGone");
        assertThat(bank.note("wroteGone")).isEqualTo("old");
    }

    @Test
    void anOperatorCanAcceptANullThatTheAuthorAllowsButNoZero() {
        assertThat(bank.operator()
                        .call("POST", "/runs/" + bank.run("forcedZero") + "/retry?newest=true", "")
                        .toString())
                .contains("KON-1410", "points");

        bank.operator().write("POST", "/runs/" + bank.run("forcedNull") + "/retry?newest=true", "");

        bank.end("forcedNull");
        assertThat(bank.note("forcedNull")).isEqualTo("new");
    }

    @ParameterizedTest
    @CsvSource({"earlyEvent, reads its 'tip'", "earlyObject, reads its 'tip'", "earlyUpdate, was not stored"})
    void aRunStaysIfAMessageThatItWillWaitForMayBeIncompleteOrMissing(String rule, String reason) {
        assertThat(predicted.get(rule).reason()).contains(reason);
        bank.end(rule);
        assertThat(bank.note(rule)).isEqualTo("old");
    }
}
