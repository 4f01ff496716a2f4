package kontor.node.change;

import static kontor.node.change.Operator.await;
import static kontor.node.change.Stall.submit;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import kontor.kernel.lint.Flow;
import kontor.kernel.model.Deployment;
import kontor.kernel.personal.Impersonal;
import kontor.node.Businesses;
import kontor.node.access.Caller;
import kontor.node.cli.CommandLines.Printed;
import kontor.seeds.Repeats;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Checkout links under the things that an operator does to a node. */
@Tag("slow")
class CheckoutOperationsTest {
    @TempDir
    Path folder;

    @AutoClose
    private Stall stall;

    @BeforeEach
    void open() throws Exception {
        stall = new Stall(folder);
    }

    private Printed run(String data, Object... words) {
        return kontor(Stream.concat(
                        Stream.of(words),
                        Stream.of("--conf", folder.resolve("kontor.conf"), "--data", folder.resolve(data)))
                .map(Object::toString)
                .toArray(String[]::new));
    }

    private String command(String data, Object... words) {
        var printed = run(data, words);
        assertThat(printed.exit()).as(printed.out() + printed.err()).isZero();
        return printed.out();
    }

    private String backup() {
        return "kontor.backup.to = \"" + folder.resolve("place") + "\"";
    }

    @Test
    void aRestoreToBeforeTheLinkOrThePaymentChargesOnce() throws Exception {
        stall.start("data", backup());
        var known = stall.sell("ada");
        var moment = Instant.now().plusSeconds(1);
        await(Instant::now, moment.plusSeconds(2)::isBefore);
        for (var link : List.of(known, stall.sell("bob"))) {
            submit(stall.session(link), "card");
            stall.open(link + "/status");
        }
        var staleTab = stall.session(stall.sell("cyd"));
        stall.stop();

        command("restored", "restore", "--at", moment);
        stall.start("restored", backup());

        var abandoned = stall.staff.get("/abandoned");
        assertThat(abandoned.each("target")).containsOnly("stripe.ensureCustomer", "stripe.createCheckout");
        assertThat(abandoned.json().findValuesAsText("link")).containsOnly("bob", "cyd");
        assertThat(stall.open(known).statusCode()).isEqualTo(503);
        stall.staff.post("/resume", "");
        assertThat(stall.open(known).body()).contains("<h1>Paid");
        stall.sell("bob");
        stall.sell("cyd");
        stall.awaitOutcome("ada", "PAID");
        stall.awaitOutcome("bob", "PAID");
        assertThat(submit(staleTab, "card")).isEqualTo(410);
        assertThat(stall.stripe.payments()).isEqualTo(2);
    }

    @Test
    @ResourceLock(Resources.SYSTEM_ERR)
    void productionWaitsForItsKeyAndItsAddress() throws Exception {
        var production = "kontor.environment = production\nkontor.http.limits.anonymous-per-minute = 1\n";
        assertThat(Logged.logOf(() -> stall.start("data", production + "kontor.stripe.key-file = \"\"")))
                .contains("[Stall.sell] ask for checkout links");
        stall.staff.post("/db/Sale/ada", "{}");
        await(() -> stall.staff.get("/runs?state=retrying").text(), runs -> runs.contains("KONTOR_STRIPE_KEY"));
        stall.start("data", production);
        await(() -> stall.staff.get("/runs?state=retrying").text(), runs -> runs.contains("http.public-url"));

        stall.start("data", production + "kontor.http.public-url = \"https://stall.example\"");

        assertThat(submit(stall.session(stall.link("ada")), "card")).isEqualTo(303);
        assertThat(stall.open(stall.link("ada")))
                .matches(page -> page.statusCode() == 429 && !page.body().contains("KON-"));
    }

    @Test
    void backtestsForecastsAndStagingCopiesFollowLinksWithoutStripe() throws Exception {
        buyOn(backup());
        var open = stall.sell("bob");
        await(() -> stall.staff.get("/runs?state=running").each("id"), List::isEmpty);
        stall.stop();

        var backtest = command("data", "backtest", "--business", stall.jar, "--since", "1h", "--json");
        assertThat(backtest).containsIgnoringWhitespaces("\"verdict\":\"same\"");
        assertThat(command("data", "forecast", "--days", "3", "--json"))
                .containsIgnoringWhitespaces("Stall.sell", "\"failures\":[]");
        command("data", "check", "--business", stall.jar);
        var dearer = Stall.SOURCES.edit("\"30\"", "\"40\"").jar(folder);
        assertThat(run("data", "backtest", "--business", dearer, "--since", "1h")
                        .out())
                .contains("Payment.amount in EUR would have been 20.00 higher")
                .doesNotContain("Sale ada");

        command("copy", "restore");
        command("copy", "use-as", "staging");
        stall.start("copy", "");
        stall.staff.post("/resume", "");
        assertThat(stall.open(open).statusCode()).isEqualTo(503);
        assertThat(stall.messages("CheckoutLink.advance", "bob")).isOne();
    }

    @Test
    void aLinkIsPaidOnPostgres() throws Exception {
        buyOn(StoreSettings.postgres(folder));
    }

    @Test
    @Repeats({"CheckoutOperationsTest#aLinkIsPaidOnPostgres", "CassandraStoreContractTest"})
    void aLinkIsPaidOnCassandra() throws Exception {
        buyOn(StoreSettings.cassandra(folder, "checkout"));
    }

    private void buyOn(String store) throws Exception {
        stall.start("data", store);
        var link = stall.sell("ada");
        submit(stall.session(link), "card");
        stall.open(link + "/status");
        stall.awaitOutcome("ada", "PAID");
        assertThat(stall.staff.get("/db/Payment/ada").at("/state/link")).isEqualTo("ada");
    }

    @Test
    void theScanKnowsThatOutcomeWaitsAndReportsOmitTheSecret() {
        var code = Businesses.load(List.of(stall.jar)).code();
        var byReference = Stall.SOURCES.edit("link.outcome()", "Optional.of(link).map(CheckoutLink::outcome).get()");

        assertThat(code.does(code.model().rule("Stall.sell"))).contains(new Flow.Does("waits", "CheckoutLink.closed"));
        assertThat(List.of(
                        code, Businesses.load(List.of(byReference.jar(folder))).code()))
                .allMatch(one -> one.model()
                        .deployment()
                        .awaitedBy(Deployment.OWN, "Stall.sell")
                        .contains("CheckoutLink.closed"));
        assertThat(Impersonal.nounsOf(code.model()))
                .filteredOn(noun -> noun.name().equals("CheckoutLink"))
                .flatMap(noun ->
                        noun.fields().stream().map(field -> field.name()).toList())
                .contains("status")
                .doesNotContain("url", "token");
    }

    @Test
    void aBusinessKeepsItsOwnCheckoutLinkAndNoRouteServesIt() throws Exception {
        var own = Sources.of("older", "Older")
                .type(
                        "older.CheckoutLink",
                        "@Noun public record CheckoutLink(String id, String token) { @Verb public record Request(String id) {} }")
                .type(
                        "older.Older",
                        "public class Older implements Business { final Rule ask = on($.CheckoutLink.request, one -> {}); }");
        try (var stage = new Stage(folder, own, "kontor.shards = 4")) {
            var desk = stage.operator();
            desk.write("POST", "/db/CheckoutLink/a", "{'token':'" + "a".repeat(32) + "'}");

            desk.awaitState(desk.send("CheckoutLink.request", "{'id':'a'}"), "completed");
            desk.awaitState(desk.send("Payment.process", "{'order':'a','customer':'ada','amount':5}"), "completed");
            assertThat(new Caller(desk.url(), "").get("/pay/" + "a".repeat(32)).status())
                    .isEqualTo(404);
        }
    }
}
