package kontor.node.http;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import kontor.kernel.model.Json;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.change.Sources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What histories, runs and metrics show of transactions, and to whom. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class TransactionViewsTest {
    private static final String RUNS = "read:business:Theatre";

    private static final Sources WITH_API = Theatre.SOURCES
            .edit("private static void buy(", """
            final Rule api = on($.API.called, call -> {
                buy(call.query().get("wallet"), List.of());
                return kontor.sdk.builtin.API.Response.ok("paid");
            });

            private static void buy(""")
            // The role of a business includes the nouns that it writes, but not one that it only checks.
            .type("theatre.Ban", "@Noun public record Ban(String id, boolean lifted) {}")
            .edit("for (var seat : seats) {", """
                    if (wallet.startsWith("banned")) {
                        tx.require($.Ban, wallet, where($.Ban.lifted.is(true)));
                    }
                    for (var seat : seats) {""");

    private static TestNode node;
    private static Caller root;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.http.api.public-paths = [\"/pay\"]");
        node = TestNode.start(
                folder.resolve("data"),
                Map.of(
                        "KONTOR_CONF",
                        conf.toString(),
                        "KONTOR_ENV",
                        "production",
                        "KONTOR_HTTP_KEYS",
                        "root=" + Theatre.KEY),
                WITH_API.jar(folder));
        root = new Caller(node.url(), Theatre.KEY);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void everyEntryOfATransactionNamesItAndLeadsToAllItsChanges() {
        var run = Theatre.sell(root, "ada", "a1", "a/2");
        root.send("PATCH", "/db/Wallet/ada", "{'cents':5}");

        assertThat(root.get("/db/Wallet/ada/history").each("transaction")).containsExactly("", run + ".0", "");
        var expected = Json.parse("""
                {"id":"%s.0","filtered":false,"complete":true,"items":[
                  {"noun":"Seat","id":"a/2","version":2,"event":"Seat.updated","change":{"holder":"ada"}},
                  {"noun":"Seat","id":"a1","version":2,"event":"Seat.updated","change":{"holder":"ada"}},
                  {"noun":"Wallet","id":"ada","version":2,"event":"Wallet.updated","change":{"cents":70}}]}""".formatted(run));
        for (var path :
                List.of("Wallet/ada/transaction?version=2", "Seat/a1/transaction", "Seat/id/a%2F2/transaction")) {
            assertThat(Json.parse(root.get("/db/" + path).text())).as(path).isEqualTo(expected);
        }
    }

    @Test
    void aVersionThatNoTransactionHasWrittenIsNotFound() {
        Theatre.sell(root, "bob");

        assertThat(root.get("/db/Wallet/bob/transaction").each("id")).containsExactly("bob");
        assertThat(root.get("/db/Wallet/bob/transaction?version=1").at("/detail"))
                .startsWith("no transaction has written version 1 of Wallet 'bob'");
        assertThat(root.get("/db/Wallet/bob/transaction?version=3").status()).isEqualTo(404);
        assertThat(root.get("/db/Wallet/bob/transaction?version=0").status()).isEqualTo(422);
        assertThat(root.get("/db/Wallet/nobody/transaction").at("/detail")).contains("never been any Wallet");
    }

    @Test
    void aCallerLearnsNeitherTheIdsNorTheNounsOfEntitiesThatItMayNotRead() {
        Theatre.sell(root, "cy", "secret-1", "secret-2");
        var cashier = Theatre.as(root, "read:Wallet");

        var changes = cashier.get("/db/Wallet/cy/transaction");
        assertThat(changes.each("id")).containsExactly("cy");
        assertThat(List.of(changes.at("/filtered"), changes.at("/complete"))).containsOnly("true");
        var tool = cashier.mcp("tools/call", "{'name':'history_Wallet','arguments':{'id':'cy'}}");
        assertThat(List.of(changes.text(), cashier.get("/db/Wallet/cy/history").text(), tool.toString()))
                .allSatisfy(text -> assertThat(text).contains(changes.at("/id")).doesNotContain("secret", "Seat"));
        assertThat(cashier.get("/db/Seat/secret-1/transaction").status()).isEqualTo(403);
        // The link from the second seat to the first leads through the wallet.
        assertThat(Theatre.as(root, "read:Seat")
                        .get("/db/Seat/secret-2/transaction")
                        .each("id"))
                .containsExactly("secret-1", "secret-2");
    }

    @Test
    void aTransactionsStepIsShownToThoseWhoMayReadAllItsNouns() {
        root.post("/db/Ban", "{'id':'banned-dan','lifted':true}");
        root.post("/db/Ban", "{'id':'banned-dora','lifted':false}");
        var committed = "/runs/" + Theatre.sell(root, "banned-dan", "d1");
        var refused = "/runs/" + Theatre.sell(root, "banned-dora", "d2");
        var manager = Theatre.as(root, RUNS, "read:Ban");
        var cashier = Theatre.as(root, RUNS);

        assertThat(manager.get(committed).json().at("/steps/0/result").findValuesAsText("noun"))
                .contains("Seat", "Wallet");
        assertThat(manager.get(refused).at("/steps/0/error/detail")).contains("Ban 'banned-dora'");
        for (var run : List.of(committed, refused)) {
            var step = cashier.get(run).json().at("/steps/0");
            assertThat(step.path("hidden").asText()).isEqualTo("read:Ban");
            assertThat(step.toString()).doesNotContain("banned", "lifted");
        }
    }

    @Test
    void theRoleOfABusinessIncludesTheNounsThatItWritesOnlyInTransactions() {
        Theatre.sell(root, "dean", "d3");

        assertThat(Theatre.as(root, RUNS).get("/db/Wallet/dean").at("/state/cents"))
                .isEqualTo("70");
    }

    @Test
    void aConditionalWriteIsShownToThoseWhoMayReadItsNoun() {
        Theatre.sell(root, "eve", "taken");
        var run = "/runs/" + Theatre.hold(root, "taken", "fay");

        assertThat(Theatre.as(root, RUNS).get(run).at("/steps/0/error/detail")).contains("Seat 'taken'");
        assertThat(Theatre.as(root, "operate:business:Theatre")
                        .get(run)
                        .json()
                        .path("steps")
                        .toString())
                .contains("KON-2416", RUNS)
                .doesNotContain("taken", "fay");
    }

    @Test
    void aCustomerGetsOnlyTheCodeOfARefusedTransaction() {
        root.post("/db/Wallet", "{'id':'poor','cents':17}");

        var answer = root.with("").post("/api/pay?wallet=poor", "");

        assertThat(answer.status()).as(answer.text()).isEqualTo(422);
        assertThat(answer.at("/code")).isEqualTo("KON-2422");
        assertThat(answer.text()).doesNotContain("poor", "Wallet", "17");
    }

    private static double metric(String series) {
        return root.get("/metrics")
                .text()
                .lines()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .findFirst()
                .orElseThrow();
    }

    private static double transactions(String outcome) {
        return metric("kontor_transactions_total{outcome=\"%s\",rule=\"Theatre.buy\"}".formatted(outcome));
    }

    @Test
    void metricsCountCommitsRefusalsAndWaits() {
        double commits = transactions("committed");
        double refusals = transactions("refused");
        double waits = metric("kontor_transaction_wait_seconds_count");

        Theatre.sell(root, "gus", "g1");
        Theatre.buy(root, "gus", "g1");

        assertThat(transactions("committed")).isEqualTo(commits + 1);
        assertThat(transactions("refused")).isEqualTo(refusals + 1);
        root.post("/db/Wallet", "{'id':'hot','cents':1000000000}");
        Caller.await(() -> {
            try (var buyers = Executors.newVirtualThreadPerTaskExecutor()) {
                IntStream.range(0, 8).forEach(_ -> buyers.execute(() -> Theatre.buy(root, "hot")));
            }
            return metric("kontor_transaction_wait_seconds_count") > waits;
        });
        assertThat(metric("kontor_transaction_wait_seconds_sum")).isPositive();
        Caller.await(() -> metric("kontor_node_reserved_entities") == 0);
    }

    @Test
    void theLinksOutliveTheRunAndTheRenamingOfANoun(@TempDir Path folder) {
        var data = folder.resolve("data");
        String run;
        try (var first = TestNode.start(data, Map.of(), Theatre.SOURCES.jar(folder))) {
            run = Theatre.sell(new Caller(first.url(), ""), "ada", "a1");
        }
        var renamed =
                Theatre.SOURCES.edit("Seat", "Chair").edit("public record Chair", "@Was(\"Seat\") public record Chair");
        try (var second = TestNode.start(data, Map.of(), renamed.jar(folder))) {
            var caller = new Caller(second.url(), "");
            // The newest message is never pruned.
            caller.post("/db/Chair", "{'id':'a2'}");
            Caller.await(() -> {
                await(second.store().prune(Instant.now()));
                return caller.get("/runs/" + run).status() == 404;
            });

            var changes = caller.get("/db/Wallet/ada/transaction");
            assertThat(changes.each("event")).containsExactly("Chair.updated", "Wallet.updated");
            assertThat(changes.at("/id")).isEqualTo(run + ".0");
            assertThat(changes.at("/complete")).isEqualTo("true");
        }
    }
}
