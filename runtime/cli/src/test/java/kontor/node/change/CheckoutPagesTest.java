package kontor.node.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.node.change.Operator.await;
import static kontor.node.change.Stall.submit;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kontor.node.access.Caller;
import kontor.node.webhook.Partner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Checkout links as customers, Stripe and other callers meet them over HTTP. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class CheckoutPagesTest {
    private static final String ADVANCE = "CheckoutLink.advance";

    @TempDir
    static Path folder;

    @AutoClose
    private static Stall stall;

    @BeforeAll
    static void start() throws Exception {
        stall = new Stall(folder);
        stall.start("data", Partner.ALLOWED);
    }

    @AfterEach
    void repairStripe() {
        stall.failure = 0;
    }

    private static Caller.Answer webhook(String id, String type, String metadata) throws Exception {
        var body = Operator.json("{'id':'%s','type':'checkout.session.%s','data':{'object':{'metadata':%s}}}"
                        .formatted(id, type, metadata))
                .toString();
        long time = Instant.now().getEpochSecond();
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(Stall.KEY.getBytes(UTF_8), "HmacSHA256"));
        var signature = HexFormat.of().formatHex(mac.doFinal((time + "." + body).getBytes(UTF_8)));
        var answer = stall.staff
                .with("")
                .post("/webhooks/stripe", body, "Stripe-Signature", "t=" + time + ",v1=" + signature);
        assertThat(answer.status()).isIn(200, 202);
        answer.json()
                .get("runs")
                .forEach(run -> await(
                        () -> stall.staff.get("/runs/" + run.get("id").asText()).at("/state"), "completed"::equals));
        return answer;
    }

    private static void send(String verb, String data) {
        var answer = stall.staff.post(
                "/events", "{'type':'CheckoutLink." + verb + "','data':" + data + "}", "Prefer", "wait=60");
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }

    @Test
    void aLinkLeadsToOneSessionAndShowsThePaymentWithoutAnyWebhook() {
        var link = stall.sell("ada");
        assertThat(stall.staff.with("").send("HEAD", link, "").status()).isEqualTo(200);
        assertThat(stall.messages(ADVANCE, "ada")).isOne();
        var session = stall.session(link);
        assertThat(List.of(".", ").", "%3E", "-", "?utm_source=mail"))
                .map(tail -> stall.session(link + tail))
                .containsOnly(session);
        assertThat(stall.open(link).headers().map())
                .containsEntry("cache-control", List.of("no-store"))
                .containsEntry("referrer-policy", List.of("no-referrer"));
        assertThat(stall.open(link + "/status").body())
                .contains(
                        "&lt;you&gt;",
                        "30.00 EUR",
                        link.replace("/pay", "..") + "\">Pay now",
                        "https://stall.example/?a=&quot;b");

        submit(session, "card");

        assertThat(stall.open(link + "/status").body()).contains("<h1>Paid");
        stall.awaitOutcome("ada", "PAID");
        long before = stall.messages(ADVANCE, "ada");
        assertThat(stall.open(link).body()).contains("<h1>Paid");
        assertThat(stall.messages(ADVANCE, "ada")).isEqualTo(before);
        assertThat(stall.staff.get("/metrics").text()).contains("/pay/{token}").doesNotContain(link);
    }

    @Test
    void aDamagedLinkGetsAPageForPeople() {
        assertThat(List.of("", "abc", "0".repeat(32), "%00", "%ff", "a/b/c"))
                .map(token -> stall.open("/pay/" + token))
                .allSatisfy(page -> {
                    assertThat(page.statusCode()).isEqualTo(404);
                    assertThat(page.body()).contains("not valid").doesNotContain("KON-");
                });
    }

    @Test
    void eachEndingSaysWhatBecameOfTheMoney() {
        var debit = stall.sell("bob");
        submit(stall.session(debit), "debit");
        assertThat(stall.open(debit).body()).contains("is processing");
        send("cancel", "{'id':'bob'}");
        assertThat(stall.open(debit).body()).contains("cancelled", "still with your bank");

        var late = stall.sell("cyd");
        send("request", "{'id':'cyd','purpose':'order','customer':'stranger-cyd','amount':30,'validFor':'PT2S'}");
        await(() -> stall.open(late).body(), page -> page.contains("expired"));
        assertThat(stall.open(late).body())
                .contains("expired", "Nothing was charged")
                .doesNotContain("lamp");

        send("request", "{'id':'card','purpose':'payment_method','customer':'stranger-dan'}");
        submit(stall.session(stall.link("card")), "card");
        assertThat(stall.open(stall.link("card")).body()).contains("method saved");
    }

    @Test
    void earlyRepeatedAndLateWebhooksGiveOneOutcomeWhichSubscribersGet() throws Exception {
        try (var partner = new Partner()) {
            stall.staff.post("/subscriptions", "{'url':'" + partner.url() + "','events':['CheckoutLink.closed']}");
            var session = stall.session(stall.sell("eve"));
            var eve = "{'kontor_link':'eve'}";
            webhook("evt_0", "completed", eve);
            assertThat(stall.staff.get("/db/CheckoutLink/eve").at("/state/status"))
                    .isEqualTo("open");

            submit(session, "card");
            webhook("evt_2", "expired", eve);
            assertThat(stall.staff.get("/db/CheckoutLink/eve").at("/state/status"))
                    .isEqualTo("paid");
            webhook("evt_1", "completed", eve);
            webhook("evt_1", "completed", eve);

            stall.awaitOutcome("eve", "PAID");
            assertThat(stall.messages("Payment.succeeded", "eve")).isOne();
            assertThat(partner.awaitTaken(1))
                    .singleElement()
                    .matches(one -> one.body().contains("\"paid\""));
        }
    }

    @Test
    void otherWebhooksStartNoRunOrAHarmlessOne() throws Exception {
        assertThat(webhook("evt_other", "completed", "{}").json().get("runs")).isEmpty();
        for (var id : List.of("unknown", "", "x".repeat(600))) {
            webhook("evt_of_" + id.length(), "completed", "{'kontor_link':'" + id + "'}");
        }
    }

    @Test
    void reloadsShareOneRunWhileStripeIsDownOrRefuses() {
        var refused = stall.sell("fay");
        var waiting = stall.sell("gus");
        stall.failure = 400;
        assertThat(Stream.of(refused, refused, refused)
                        .map(link -> stall.open(link).statusCode()))
                .containsOnly(503);
        stall.failure = 503;
        assertThat(Stream.of(waiting, waiting, waiting)
                        .gather(Gatherers.mapConcurrent(
                                3, link -> stall.open(link).body())))
                .allMatch(page -> page.contains("try again") && !page.contains("KON-"));

        assertThat(List.of("fay", "gus")).map(id -> stall.messages(ADVANCE, id)).containsOnly(2L);
        stall.failure = 0;
        assertThat(submit(stall.session(waiting), "card")).isEqualTo(303);
    }

    @Test
    void aBuyerReadsOnlyTheirOwnLinkAndNobodyWritesOne() {
        var own = stall.sell("hal");
        var other = stall.sell("ida");
        var key = stall.staff.post("/keys", "{'name':'hal','roles':['buyer'],'claims':{'sub':['stranger-hal']}}");
        var buyer = stall.staff.with(key.at("/key"));

        assertThat(buyer.get("/db/CheckoutLink").text())
                .as(key.text())
                .contains(own)
                .doesNotContain(other);
        assertThat(buyer.post("/db/CheckoutLink/ida/cancel", "{}").status()).isEqualTo(403);
        assertThat(stall.staff
                        .send("PATCH", "/db/CheckoutLink/hal", "{'status':'paid'}")
                        .at("/code"))
                .isEqualTo("KON-4230");
        assertThat(stall.staff.mcp("tools/list", "{}").toString())
                .contains("CheckoutLink.request")
                .doesNotContain(ADVANCE);
    }

    @Test
    void theMoneyOfAnErasedBuyerIsStillBooked() {
        stall.staff.post("/db/Buyer/joe", "{'name':'Josephine'}");
        var link = stall.sell("joe");
        assertThat(stall.staff.post("/db/Buyer/joe/forget", "").status()).isEqualTo(204);

        submit(stall.session(link), "card");

        assertThat(stall.open(link + "/status").body()).contains("<h1>Paid");
        assertThat(stall.staff.get("/db/Payment/joe").at("/state/status")).isEqualTo("succeeded");
    }
}
