package kontor.node.policy;

import static kontor.node.policy.Ticketing.fresh;
import static kontor.node.policy.Ticketing.where;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import kontor.client.Expanded;
import kontor.client.KontorClient;
import kontor.client.Reference;
import kontor.kernel.model.Json;
import kontor.node.access.Caller;
import kontor.sdk.Do;
import kontor.sdk.words.Field;
import kontor.sdk.words.ListField;
import kontor.sdk.words.Noun;
import kontor.sdk.words.TextField;
import kontor.seeds.SeededTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Expansions, conditions through references and sums, plain and live. Each test has a bank of its own. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class ReferencesTest {
    private static Ticketing site;
    private static Caller root;

    private final String bank = fresh("bank");
    private final Caller clerk = Lending.clerk(site, bank);

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        site = Lending.start(folder, "kontor.http.limits.live-queries-per-caller = 3");
        root = site.root();
    }

    @AfterAll
    static void stop() {
        site.close();
    }

    private static ObjectNode json(String members) {
        return (ObjectNode) Json.parse("{" + members.replace('\'', '"') + "}");
    }

    private String create(String noun, String usual, String members) {
        ObjectNode state = json(usual).put("id", fresh(noun)).put("bank", bank).setAll(json(members));
        site.create(noun, Json.text(state));
        return state.path("id").asText();
    }

    private String borrower(String members) {
        return create("Borrower", "'name':'Zoë van Dyk','branch':'bern','score':0", members);
    }

    private String loan(String members) {
        return create("Loan", "'guarantors':[],'status':'open','amount':1,'fee':0,'currency':'CHF','cents':0", members);
    }

    private String loanOf(String borrower) {
        return loan("'borrower':'" + borrower + "'");
    }

    private static void patch(String entity, String change) {
        assertThat(root.send("PATCH", "/db/" + entity, change).status()).isEqualTo(200);
    }

    @Test
    void eachKindOfReferenceIsExpandedAsADirectReadWouldShowIt() {
        var own = borrower("");
        var deleted = borrower("");
        var id = loan(
                "'borrower':'%1$s','guarantors':['ada','%1$s','none','%2$s','%1$s'],'pledges':[{'branch':''},{'branch':'bern'}]"
                        .formatted(own, deleted));
        root.send("DELETE", "/db/Borrower/" + deleted, "");
        var expand = "?expand=borrower.branch,%20guarantors&expand=pledges.branch,debtor";
        var direct = clerk.get("/db/Borrower/" + own).json();
        var bern = clerk.get("/db/Branch/bern").json();

        var row = clerk.get("/db/Loan/" + id + expand).json();

        assertThat(row.at("/expanded/guarantors"))
                .isEqualTo(Json.list().addNull().add(direct).addNull().addNull().add(direct));
        assertThat(row.at("/expanded/pledges.branch"))
                .isEqualTo(Json.list().addNull().add(bern));
        assertThat(row.at("/expanded/borrower/expanded/branch")).isEqualTo(bern);
        assertThat(row.at("/expanded/debtor")).isEqualTo(direct);
        assertThat(clerk.get("/db/Loan" + expand).json().path("items")).containsExactly(row);
        assertThat(clerk.post("/db/Loan/query" + expand, "{'where':{'debtor.branch':'bern'}}")
                        .json()
                        .path("items"))
                .containsExactly(row);
    }

    @Test
    void aPageTakesOneFurtherReadForEachReference() {
        IntStream.range(0, 10).forEach(_ -> loanOf(borrower("")));

        assertThat(reads("/db/Loan?expand=borrower.branch")).isEqualTo(reads("/db/Loan") + 2);
    }

    // Background work can only add to a count.
    private double reads(String path) {
        return IntStream.range(0, 30)
                .mapToDouble(_ -> {
                    double before = site.metric("kontor_store_reads_total");
                    assertThat(clerk.get(path).each("id")).hasSize(10);
                    return site.metric("kontor_store_reads_total") - before;
                })
                .min()
                .orElseThrow();
    }

    @Test
    void whatCannotBeFollowedIsRefusedWithTheRemedy() {
        assertThat(clerk.get("/db/Loan?expand=borower").text()).contains("KON-1432", "borrower");
        assertThat(clerk.get("/db/Loan?expand=borrower.partner").text()).contains("has no reference 'partner'");
        assertThat(root.get("/db/Loan?expand=borrower.partner.branch").text()).contains("second request");
        assertThat(root.get("/db/Borrower/ada?expand=branch&version=1").text()).contains("earlier version");
        Map.of(
                        "borrower.score",
                        "has no field 'score'",
                        "guarantors.name",
                        "several references",
                        "borrower.branch.id",
                        "$in")
                .forEach((field, text) -> assertThat(clerk.get("/db/Loan" + where("{'" + field + "':null}"))
                                .text())
                        .contains("KON-1430", text));
        assertThat(root.get("/purge/Loan" + where("{'borrower.country':null}")).status())
                .isEqualTo(422);
    }

    @Test
    void expansionsThatWouldFillTheHeapAreRefused() {
        site.create("Branch", "{'id':'large','budget':0,'notes':'" + "n".repeat(200_000) + "'}");
        var large = borrower("'branch':'large'");
        var repeating = loan("'guarantors':" + Json.of(Collections.nCopies(100, large)));
        var many = loan("'guarantors':"
                + Json.of(
                        IntStream.rangeClosed(0, 10_000).mapToObj(i -> "g" + i).toList()));

        assertThat(clerk.get("/db/Loan/" + repeating + "?expand=guarantors").status())
                .isEqualTo(200);
        assertThat(clerk.get("/db/Loan/" + repeating + "?expand=guarantors.branch")
                        .text())
                .contains("KON-1433", "16 MiB");
        assertThat(clerk.get("/db/Loan/" + many + "?expand=guarantors").text())
                .contains("KON-1433", "10001 different ids");
    }

    @Test
    void aConditionThatDependsOnTooManyRowsIsRefusedUntilItIsNarrowed() {
        var rows = IntStream.range(0, 700)
                .mapToObj(i -> "{'id':'many" + i + "','budget':" + (1_000 + i) + "}")
                .toList();
        root.post("/import/Branch/no-rules", "{'rows':" + rows + "}");
        borrower("'branch':'many699'");
        // The limit is for all places of a condition together.
        BiFunction<Integer, String, Caller.Answer> count = (places, more) -> clerk.post(
                "/db/Borrower/count",
                "{'where':{'$or':"
                        + Collections.nCopies(places, "{'version':1,'branch.budget':{'$gte':1000}" + more + "}")
                        + "}}");

        assertThat(count.apply(14, "").at("/count")).isEqualTo("1");
        assertThat(count.apply(15, "").text()).contains("KON-1433", "copy 'budget'");
        assertThat(count.apply(15, ",'branch.id':'many699'").at("/count")).isEqualTo("1");
        assertThat(count.apply(17, ",'branch.id':'many699'").text()).contains("KON-1433", "16 places");
    }

    /** A condition, and its meaning for an expanded row. */
    private record Drawn(String json, Predicate<JsonNode> holds) {}

    private static Drawn draw(Random random, int depth) {
        if (depth > 0 && random.nextInt(4) > 0) {
            var a = draw(random, depth - 1);
            var b = draw(random, depth - 1);
            return List.of(
                            new Drawn("{'$not':" + a.json + "}", a.holds.negate()),
                            new Drawn("{'$or':[" + a.json + "," + b.json + "]}", a.holds.or(b.holds)),
                            new Drawn("{'$and':[" + a.json + "," + b.json + "]}", a.holds.and(b.holds)))
                    .get(random.nextInt(3));
        }
        var field = List.of("currency", "borrower.country", "borrower.name").get(random.nextInt(3));
        Function<JsonNode, String> value = row -> row.at(
                        field.equals("currency") ? "/state/currency" : "/expanded/" + field.replace(".", "/state/"))
                .asText("");
        var test = List.of(
                        new Drawn("'CH'", row -> value.apply(row).equals("CH")),
                        new Drawn("{'$ne':'DE'}", row -> !value.apply(row).equals("DE")),
                        new Drawn("null", row -> value.apply(row).isEmpty()),
                        new Drawn("{'$in':['DE',null]}", row -> value.apply(row).matches("DE|")),
                        new Drawn("{'$lt':'E'}", row -> value.apply(row).matches("CH|DE")))
                .get(random.nextInt(5));
        return new Drawn("{'" + field + "':" + test.json + "}", test.holds);
    }

    @SeededTest(76)
    void aConditionThroughAReferenceSelectsWhatTheExpandedRowsShow(long seed) {
        var random = new Random(seed);
        Supplier<String> code = () -> List.of("'CH'", "'DE'", "'FR'").get(random.nextInt(3));
        for (int i = 0; i < 8; i++) {
            loan("'currency':%s,'borrower':'%s'"
                    .formatted(
                            code.get(),
                            borrower("'name':%s,'country':%s".formatted(code.get(), i < 2 ? "null" : code.get()))));
        }
        for (int i = 0; i < 3; i++) {
            loan("'currency':'CH','borrower':'"
                    + borrower("'bank':'public','name':%s,'country':%s".formatted(code.get(), code.get())) + "'");
        }
        Stream.of("'ada'", "'none'", "null").forEach(id -> loan("'currency':" + code.get() + ",'borrower':" + id));
        var all = clerk.get("/db/Loan?expand=borrower").json().path("items");

        for (int i = 0; i < 80; i++) {
            var drawn = draw(random, 3);
            var answer = clerk.get("/db/Loan" + where(drawn.json));
            assertThat(answer.status()).as(answer.text()).isEqualTo(200);
            assertThat(answer.each("id"))
                    .as(drawn.json)
                    .isEqualTo(all.valueStream()
                            .filter(drawn.holds)
                            .map(row -> row.path("id").asText())
                            .toList());
        }
    }

    @Test
    void wordsAreFoundInAnyOrder() {
        loanOf(borrower(""));
        Map.of("DYK,\u00a0zoe", 1, " ", 1, "zoe ada", 0)
                .forEach((words, count) -> assertThat(
                                clerk.get("/db/Loan/count" + where("{'borrower.name':{'$words':'" + words + "'}}"))
                                        .at("/count"))
                        .as(words)
                        .isEqualTo(count.toString()));
    }

    @Test
    void sumsOfSeveralFieldsCrossGroupsWithPeriodsAndKeepCurrenciesApart() {
        for (var currency : List.of("EUR", "EUR", "USD")) {
            loan("'amount':0.10,'due':'2026-11-30','cover':{'amount':5,'currency':'" + currency + "'}");
        }
        loan("'status':'late','due':'2026-10-01'");
        loan("");

        var sums = clerk.get("/sums/Loan?sum=amount,cover.amount&by=status,cents&over=due&cross")
                .json();

        assertThat(sums.path("cells"))
                .map(cell -> cell.path("period").asText("never") + " "
                        + cell.path("key").asText())
                .containsExactly("2026-10-01 late", "2026-11-01 open", "2026-11-01 open", "never open");
        assertThat(sums.at("/cells/1")).isEqualTo(json("""
                'key':'open','currency':'CHF','count':2,'sum':0.20,'period':'2026-11-01','keys':{'status':'open','cents':'0'},
                'sums':{'amount':0.20,'cover.amount':10},'currencies':{'amount':'CHF','cover.amount':'EUR'}"""));
        assertThat(clerk.get("/sums/Loan?sum=charge&by=debtor").at("/groups/0/count"))
                .as("under former names")
                .isEqualTo("5");
        assertThat(clerk.get("/sums/Loan?by=status&cross").status()).isEqualTo(422);
    }

    @Test
    void liveResultsFollowTheirReferencedRowsThroughCreationChangeErasureAndLoss() {
        var id = fresh("late");
        var loan = loanOf("none");
        try (var row = new Live(clerk, "/db/Loan/" + loan + "?expand=borrower");
                var sums = new Live(clerk, "/sums/Loan" + where("{'borrower.country':'AT'}") + "&sum=amount")) {
            assertThat(sums.next().path("totals")).isEmpty();
            patch("Loan/" + loan, "{'borrower':'" + id + "'}");
            row.await("/state/borrower", id);

            borrower("'id':'" + id + "','name':'Eve'");
            row.await("/expanded/borrower/state/name", "Eve");
            patch("Borrower/" + id, "{'country':'AT'}");
            sums.await("/totals/0/sum", "1");
            root.post("/db/Borrower/" + id + "/forget", "{}");
            row.await("/expanded/borrower/state/name", "null");
            patch("Borrower/" + id, "{'bank':'other'}");
            row.await("/expanded/borrower", "null");
            assertThat(sums.next().path("totals")).isEmpty();
        }
    }

    @Test
    void callersWhoSeeTheSameLoansButOtherBorrowersShareNoResult() {
        var id = loanOf("ada");
        var auditor = site.key(fresh("auditor"), "'read:Loan','clerk'", "{'bank':'other'}");
        for (var path : List.of(
                "/db/Loan/" + id + "?expand=borrower",
                "/sums/Loan" + where("{'id':'" + id + "','borrower.country':'CH'}"))) {
            try (var whole = new Live(root, path);
                    var narrow = new Live(auditor, path)) {
                assertThat(narrow.next())
                        .isEqualTo(Json.parse(auditor.get(path).text()))
                        .isNotEqualTo(whole.next());
            }
        }
        assertThat(site.key(fresh("loans"), "'read:Loan'", "{}")
                        .get("/db/Loan/" + id + "?expand=borrower.branch")
                        .at("/expanded/borrower"))
                .isEqualTo("null");
    }

    @Test
    void aLiveExpansionShowsATransactionOnTwoNounsWhole() {
        var ids = Stream.generate(() -> fresh("scored")).limit(4).toList();
        for (var id : ids) {
            loan("'id':'" + id + "','borrower':'" + borrower("'id':'of-" + id + "'") + "'");
            root.post("/verbs/Loan.score", "{'id':'" + id + "'}");
        }
        try (var live = new Live(root, "/db/Loan" + where("{'bank':'" + bank + "'}") + "&expand=borrower")) {
            for (int i = 0; i < 6; i++) {
                assertThat(live.next().path("items"))
                        .hasSize(4)
                        .allSatisfy(row -> assertThat(row.at("/expanded/borrower/state/score"))
                                .isEqualTo(row.at("/state/cents")));
            }
        } finally {
            ids.forEach(id -> patch("Loan/" + id, "{'status':'late'}"));
        }
    }

    @Test
    void aSharedStreamRefusesQueriesOneByOneHandsItsPlacesOverAndEndsWithItsKey() {
        var body = """
                {'client':'page','queries':{'other':'/keys','closed':'/db/Invoice','misspelt':'/db/Loan?wher=1',
                 'a':'/db/Loan/count','b':'/db/Branch/bern','c':'/db/Borrower','fourth':'/sums/Loan'}}""";
        Function<Live, Stream<String>> outcomes = live -> Stream.generate(live::next)
                .limit(7)
                .map(event -> event.path("query").asText() + " "
                        + event.at("/problem/status").asInt(200));
        var expected = List.of("other 404", "closed 403", "misspelt 422", "a 200", "b 200", "c 200", "fourth 429");
        try (var first = new Live(clerk, "/live", body)) {
            assertThat(outcomes.apply(first)).containsExactlyInAnyOrderElementsOf(expected);
            try (var second = new Live(clerk, "/live", body)) {
                assertThat(outcomes.apply(second)).containsExactlyInAnyOrderElementsOf(expected);
                assertThat(first.line()).isEqualTo("end");
                loan("");
                assertThat(second.next()).isEqualTo(json("'query':'a','result':{'count':1}"));

                root.post("/keys/" + clerk.get("/auth/me").at("/name") + "/revoke", "");
                loan("");
                assertThat(second.line()).isEqualTo("end");
            }
        }
    }

    record Loan(String id) {}

    record Borrower(String name) {}

    record Branch(BigDecimal budget) {}

    @Test
    void theJavaClientExpandsAndSelectsThroughReferences() {
        var loans = new Noun<>("Loan", Loan.class);
        var borrowers = new Noun<>("Borrower", Borrower.class);
        var branch = Reference.of(new Field<>(borrowers, "branch"), new Noun<>("Branch", Branch.class));
        var borrower = Reference.of(new Field<>(loans, "borrower"), borrowers);
        var guarantors = Reference.ofList(new ListField<>(loans, "guarantors"), borrowers);
        loan("'borrower':'%1$s','guarantors':['ada','%1$s']".formatted(borrower("")));
        var foreign = loanOf("ada");
        try (var client = KontorClient.at(clerk.url()).key(clerk.key()).build()) {
            var named = Do.where(borrower.has(new TextField<>(borrowers, "name").matchesWords("dyk zoe")));

            assertThat(client.stream(loans, named, List.of(borrower.with(branch), guarantors)))
                    .singleElement()
                    .satisfies(loan -> {
                        assertThat(loan.all(guarantors))
                                .map(Expanded::state)
                                .containsExactly(new Borrower("Zoë van Dyk"));
                        assertThat(loan.one(borrower)
                                        .flatMap(one -> one.one(branch))
                                        .map(Expanded::state))
                                .contains(new Branch(new BigDecimal("7.50")));
                    });
            var hidden = client.find(loans, foreign, List.of(borrower)).orElseThrow();
            assertThat(hidden.one(borrower)).isEmpty();
            assertThatThrownBy(() -> hidden.all(guarantors)).hasMessageContaining("was not expanded");
        }
    }
}
