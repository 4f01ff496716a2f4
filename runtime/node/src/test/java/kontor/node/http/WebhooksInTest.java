package kontor.node.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.send;
import static kontor.testkit.Rehearsal.rehearse;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import kontor.ingress.routes.messages.WebhookRoutes;
import kontor.kernel.model.Json;
import kontor.node.LogLines;
import kontor.node.TestNode;
import kontor.node.http.Client.Answer;
import kontor.sdk.Business;
import kontor.sdk.RawBody;
import kontor.sdk.Rule;
import kontor.sdk.builtin.$;
import kontor.sdk.builtin.API;
import kontor.sdk.builtin.Analytics;
import kontor.sdk.builtin.Webhook;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class WebhooksInTest {
    private static final String KEY = "0123456789abcdef0123456789abcdef";
    private static final String BEARER = "Authorization: Bearer " + KEY;
    private static final String SECRET = "It's a Secret to Everybody";

    private static TestNode running;
    private static Client node;

    /** Records what its rules receive. */
    public static final class Listener implements Business {
        record Invoice(String id, long total) {}

        final Rule paid = on($.Webhook.received.from("stripe"), hook -> {
                    var invoice = hook.as("/data/object", Invoice.class);
                    send(
                            $.Analytics.track,
                            Analytics.Track.of("paid", invoice.id()).with("total", invoice.total()));
                })
                .when(hook -> hook.is("invoice.paid"));

        final Rule any = on(
                $.Webhook.received,
                hook -> send(
                        $.Analytics.track,
                        Analytics.Track.of(hook.name(), hook.id())
                                .with("bytes", Arrays.hashCode(hook.bytes()))
                                .with("note", String.valueOf(hook.header("X-Note")))));

        final Rule echo = on(
                $.API.called,
                call -> API.Response.ok(Map.of("bytes", Arrays.hashCode(call.bytes()), "parsed", call.body() != null)));
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        var secret = Files.writeString(folder.resolve("secret"), "an older one\n" + SECRET + "\n");
        var conf = Files.writeString(folder.resolve("kontor.conf"), """
                kontor.shards = 8
                kontor.webhooks {
                  stripe { scheme = stripe, secret-file = "%1$s" }
                  github { scheme = github, secret-file = "%1$s" }
                  shopify { scheme = shopify, secret-file = "%1$s" }
                  slack { scheme = slack, secret-file = "%1$s", empty-answer = true }
                  meter { scheme = hmac, secret-file = "%1$s", header = X-Signature, id-header = X-Id, same-body = new }
                }""".formatted(secret));
        running = TestNode.start(
                null, Map.of("KONTOR_CONF", conf.toString(), "KONTOR_HTTP_KEYS", "ops=" + KEY), Listener.class);
        node = new Client(running.url());
    }

    @AfterAll
    static void stop() {
        running.close();
    }

    private static byte[] mac(String before, byte[] body) throws Exception {
        var mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(SECRET.getBytes(UTF_8), "HmacSHA256"));
        mac.update(before.getBytes(UTF_8));
        return mac.doFinal(body);
    }

    private static String hex(String before, String body) throws Exception {
        return HexFormat.of().formatHex(mac(before, body.getBytes(UTF_8)));
    }

    private static String stripeSignature(String body, long secondsAgo) throws Exception {
        long time = Instant.now().getEpochSecond() - secondsAgo;
        return "Stripe-Signature: t=" + time + ",v1=" + hex(time + ".", body);
    }

    private static String invoicePaid(String id) {
        return """
                { "id": "%s", "type": "invoice.paid",
                  "data": {"object": {"id": "in_%1$s", "total": 2990, "customer_name": "Zoë"}} }
                """.formatted(id);
    }

    private static Answer postBytes(String path, byte[] body, String... headers) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(node.url() + path))
                .headers(headers)
                .POST(BodyPublishers.ofByteArray(body));
        var response = node.http().send(request.build(), BodyHandlers.ofString());
        return new Answer(response.statusCode(), response.headers(), response.body());
    }

    /** The one note of a rule about this id. */
    private static JsonNode noted(String event, String id) {
        var where = Client.encoded("{\"type\":\"%s\",\"account\":\"%s\"}".formatted(event, id));
        var rows = Client.eventually(
                        () -> node.get("/db/Event?where=" + where, BEARER),
                        answer -> !answer.json().path("items").isEmpty())
                .json()
                .path("items");
        assertThat(rows).hasSize(1);
        return rows.get(0).at("/state/data");
    }

    @Test
    void aSignedWebhookNeedsNoKeyAndItsRuleGetsBytesHeadersAndBodyOnce() throws Exception {
        var body = invoicePaid("evt_1");
        var first = node.post("/webhooks/stripe?any=1", body, stripeSignature(body, 0), "X-Note: hello", "Cookie: a=b");
        assertThat(first.status()).isEqualTo(202);
        assertThat(first.json().path("runs")).hasSize(2);
        var retried = body.replace("2990", "2991");
        var again = node.post("/webhooks/stripe", retried, stripeSignature(retried, 7));
        assertThat(again.status() + " " + again.at("/duplicate")).isEqualTo("200 true");
        assertThat(noted("paid", "in_evt_1").path("total").asInt()).isEqualTo(2990);
        assertThat(noted("stripe", "evt_1").path("bytes").asInt()).isEqualTo(Arrays.hashCode(body.getBytes(UTF_8)));
        assertThat(noted("stripe", "evt_1").path("note").asText()).isEqualTo("hello");
        var stored = node.get("/events/evt_1", BEARER);
        assertThat(stored.at("/cause/by")).isEqualTo("webhook:stripe");
        assertThat(stored.json().at("/data/headers").has("cookie")).isFalse();
    }

    @Test
    void anAlteredLateOrUnsignedWebhookIsRefusedAndNotStored() throws Exception {
        var body = invoicePaid("evt_refused");
        var altered = node.post("/webhooks/stripe", body.replace("2990", "1"), stripeSignature(body, 0));
        var late = node.post("/webhooks/stripe", body, stripeSignature(body, 3600));
        var unsigned = node.post("/webhooks/stripe", body, BEARER);
        var github =
                node.post("/webhooks/github", body, "X-Hub-Signature-256: sha256=00", "X-GitHub-Delivery: evt_refused");
        assertThat(new Answer[] {altered, late, unsigned, github})
                .extracting(answer -> answer.status() + " " + answer.at("/code"))
                .containsExactly("401 KON-1601", "401 KON-1602", "401 KON-1601", "401 KON-1601");
        assertThat(node.post("/webhooks/paypal", body).status()).isEqualTo(404);
        assertThat(node.get("/events?limit=1000", BEARER).text()).doesNotContain("evt_refused");
    }

    @Test
    void githubsExampleCountsOnceAndItsReplayUnderAnotherIdIsLogged() {
        var signature = "X-Hub-Signature-256: sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17";
        var log = new LogLines(WebhookRoutes.class);
        var answers = Arrays.stream(new String[] {"d-1", "d-1", "d-2", "d-3"})
                .map(id -> node.post("/webhooks/github", "Hello, World!", signature, "X-GitHub-Delivery: " + id))
                .toList();
        log.close();
        assertThat(log.with("the same body as 'd-1'"))
                .singleElement()
                .asString()
                .contains("KON-1606", "dropped 'd-2'");
        assertThat(answers)
                .extracting(answer -> answer.status() + " " + answer.at("/id") + " " + answer.at("/duplicate"))
                .containsExactly("202 d-1 false", "200 d-1 true", "200 d-1 true", "200 d-1 true");
        assertThat(answers.getFirst().json().path("runs"))
                .as("not the rule for Stripe")
                .hasSize(1);
        assertThat(node.get("/events/d-2", BEARER).status()).isEqualTo(404);
        noted("github", "d-1");
    }

    @Test
    void shopifysBodyCountsOnceForEachTopicAndItsSignatureIsNotStored() throws Exception {
        var body = "{\"id\":1}";
        var signature = Base64.getEncoder().encodeToString(mac("", body.getBytes(UTF_8)));
        var answers = Arrays.stream(new String[] {"s-1 orders/create", "s-2 orders/create", "s-3 orders/paid"})
                .map(one -> one.split(" "))
                .map(one -> node.post(
                        "/webhooks/shopify",
                        body,
                        "X-Shopify-Hmac-Sha256: " + signature,
                        "X-Shopify-Webhook-Id: " + one[0],
                        "X-Shopify-Topic: " + one[1]));
        assertThat(answers).extracting(Answer::status).containsExactly(202, 200, 202);
        assertThat(node.get("/events/s-1", BEARER).text())
                .contains("orders/create")
                .doesNotContain(signature);
    }

    @Test
    void slackGetsItsChallengeBackAndAnEmptyAnswerToACommand() throws Exception {
        var time = Instant.now().getEpochSecond();
        var stamp = "X-Slack-Request-Timestamp: " + time;
        var check = "{\"type\":\"url_verification\",\"challenge\":\"3eZbrw1aB\"}";
        var checked =
                node.post("/webhooks/slack", check, stamp, "X-Slack-Signature: v0=" + hex("v0:" + time + ":", check));
        assertThat(checked.status() + " " + checked.at("/challenge")).isEqualTo("200 3eZbrw1aB");
        assertThat(node.post("/webhooks/slack", check, stamp, "X-Slack-Signature: v0=00")
                        .text())
                .doesNotContain("3eZbrw1aB");
        var form = "command=%2Fstock&text=wool+socks";
        var command = node.post(
                "/webhooks/slack",
                form,
                stamp,
                "X-Slack-Signature: v0=" + hex("v0:" + time + ":", form),
                "Content-Type: application/x-www-form-urlencoded");
        assertThat(command.status() + command.text()).isEqualTo("200");
        assertThat(node.get("/events?type=Webhook.received", BEARER).text())
                .contains("\"text\":\"wool socks\"")
                .doesNotContain("3eZbrw1aB");
    }

    @Test
    void slacksCheckOfTheCertificateNeedsNoSignatureAndIsNotStored() {
        var form = "Content-Type: application/x-www-form-urlencoded";
        for (var check : List.of("ssl_check=1&token=probe-token", "token=probe-token&ssl_check=1")) {
            var checked = node.post("/webhooks/slack", check, form);
            assertThat(checked.status() + checked.text()).isEqualTo("200");
            assertThat(node.post("/webhooks/github", check, form).status()).isEqualTo(401);
        }
        for (var other : List.of("ssl_check=10", "text=ssl_check=1", "{\"text\":\"a&ssl_check=1&b\"}")) {
            assertThat(node.post("/webhooks/slack", other, form).status())
                    .as(other)
                    .isEqualTo(401);
        }
        assertThat(node.get("/events?type=Webhook.received", BEARER).text()).doesNotContain("probe-token");
    }

    @Test
    void shopifysEventsAreVerifiedByTheirOwnHeadersAndTheSignatureIsNotStored() throws Exception {
        var body = "{\"topic\":\"Product\",\"action\":\"update\"}";
        var signature = Base64.getEncoder().encodeToString(mac("", body.getBytes(UTF_8)));
        String[] headers = {"shopify-hmac-sha256: " + signature, "shopify-topic: Product", "shopify-webhook-id: newer-1"
        };

        assertThat(node.post("/webhooks/shopify", body + " ", headers).status()).isEqualTo(401);
        assertThat(node.post("/webhooks/shopify", body, headers).status()).isEqualTo(202);
        assertThat(node.post("/webhooks/shopify", body, headers).at("/duplicate"))
                .isEqualTo("true");
        var stored = node.get("/events/newer-1", BEARER);
        assertThat(stored.at("/data/type")).isEqualTo("Product");
        assertThat(stored.text()).doesNotContain(signature);
    }

    @Test
    void bytesThatAreNoTextAndLargeBodiesArriveExactly() throws Exception {
        var large = "[" + "{\"sku\": \"wool socks\"},".repeat(9_000) + "1]";
        var bodies = Map.of("m-1", "Müller\0".getBytes(ISO_8859_1), "m-2", large.getBytes(UTF_8), "m-3", new byte[0]);
        for (var one : bodies.entrySet()) {
            var signature = HexFormat.of().formatHex(mac("", one.getValue()));
            var answer = postBytes("/webhooks/meter", one.getValue(), "X-Signature", signature, "X-Id", one.getKey());
            assertThat(answer.status()).as(answer.text()).isEqualTo(202);
            assertThat(noted("meter", one.getKey()).path("bytes").asInt()).isEqualTo(Arrays.hashCode(one.getValue()));
        }
        var empty = "X-Signature: " + hex("", "");
        assertThat(node.post("/webhooks/meter", "", empty, "X-Id: m-4").status())
                .as("same-body = new")
                .isEqualTo(202);
        var tooLarge = "[" + "1,".repeat(13 * 1024 * 1024) + "1]";
        assertThat(node.post("/webhooks/meter", tooLarge, "X-Signature: " + hex("", tooLarge))
                        .status())
                .isEqualTo(413);
    }

    @Test
    void nobodyWithAKeyCanForgeAWebhookOrTakeItsId() throws Exception {
        var data = Json.text(Json.of(Webhook.Received.of("stripe", "evt_forged", "invoice.paid", null)));
        var plain = node.post("/events", "{\"type\":\"Webhook.received\",\"data\":" + data + "}", BEARER);
        var cloudEvent =
                "{\"specversion\":\"1.0\",\"id\":\"evt_forged\",\"source\":\"%s\",\"type\":\"%s\",\"data\":%s}";
        var batch = node.post(
                "/events",
                "[" + cloudEvent.formatted("/x", "Webhook.received", data) + "]",
                BEARER,
                "Content-Type: application/cloudevents-batch+json");
        var squatter = node.post(
                "/events",
                cloudEvent.formatted("urn:kontor:webhook:stripe", "Analytics.track", "{\"event\":\"x\"}"),
                BEARER,
                "Content-Type: application/cloudevents+json");
        assertThat(new Answer[] {plain, batch, squatter})
                .extracting(answer -> answer.status() + " " + answer.at("/code"))
                .containsExactly("422 KON-1424", "422 KON-1424", "422 KON-1603");
        var rpc = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":%s}";
        var version = "Mcp-Protocol-Version: 2025-06-18";
        assertThat(node.post("/mcp", rpc.formatted("tools/list", "{}"), BEARER, version)
                        .text())
                .contains("send_Analytics_track")
                .doesNotContain("send_Webhook");
        var call = "{\"name\":\"send_Webhook_received\",\"arguments\":" + data + "}";
        assertThat(node.post("/mcp", rpc.formatted("tools/call", call), BEARER, version)
                        .json()
                        .has("error"))
                .isTrue();
        assertThat(node.get("/events/evt_forged", BEARER).status()).isEqualTo(404);
    }

    @Test
    void aCallOfTheApiHasItsExactBytesAndTheParsedBody() throws Exception {
        var token = "Bearer anybody";
        var large = "[" + "\"wool socks\", ".repeat(15_000) + "1]";
        for (var json : new String[] {"{ \"b\": 1.10,\n \"a\": 2 }", large}) {
            var answer = node.post("/api/x", json, "Authorization: " + token);
            assertThat(answer.at("/bytes") + " " + answer.at("/parsed"))
                    .isEqualTo(Arrays.hashCode(json.getBytes(UTF_8)) + " true");
        }
        var image = new byte[] {(byte) 0x89, 'P', 'N', 'G', 0};
        var binary = postBytes("/api/x", image, "Authorization", token, "Content-Type", "image/png");
        assertThat(binary.at("/bytes") + " " + binary.at("/parsed")).isEqualTo(Arrays.hashCode(image) + " false");
    }

    @Test
    void aRehearsalPlaysAWebhook() {
        var body = Map.of("data", Map.of("object", Map.of("id", "in_1", "total", 5)));
        rehearse(Listener.class)
                .when($.Webhook.received, Webhook.Received.of("stripe", "evt_1", "invoice.paid", body))
                .when($.Webhook.received, Webhook.Received.of("other", "evt_2", "invoice.paid", body))
                .then(world -> assertThat(world.runs("Listener.paid")).hasSize(1))
                .thenNothingFails();
    }

    private static Answer postPacked(String id, byte[] body, String encoding, byte[] packed) throws Exception {
        var signature = "sha256=" + HexFormat.of().formatHex(mac("", body));
        return postBytes(
                "/webhooks/github",
                packed,
                "Content-Encoding",
                encoding,
                "X-GitHub-Delivery",
                id,
                "X-Hub-Signature-256",
                signature);
    }

    private static byte[] gzipped(byte[] bytes) {
        return Base64.getDecoder().decode(RawBody.compressed(bytes).content());
    }

    @Test
    void aCompressedWebhookIsUnpackedWithinTheLimitAndNoOtherRouteTakesOne() throws Exception {
        var body = "{\"packed\":true}".getBytes(UTF_8);
        var huge = new byte[26 * 1024 * 1024];

        assertThat(postPacked("z-1", body, "gzip", gzipped(body)).status()).isEqualTo(202);
        assertThat(noted("github", "z-1").path("bytes").asInt()).isEqualTo(Arrays.hashCode(body));
        assertThat(postPacked("z-2", huge, "gzip", gzipped(huge)).at("/code")).isEqualTo("KON-1413");
        assertThat(postPacked("z-3", body, "gzip", Arrays.copyOf(gzipped(body), 15))
                        .at("/code"))
                .isEqualTo("KON-1400");
        assertThat(postPacked("z-4", body, "br", body).at("/code")).isEqualTo("KON-1415");
        assertThat(postBytes("/files", gzipped(body), "Content-Encoding", "gzip", "Authorization", "Bearer " + KEY)
                        .at("/code"))
                .isEqualTo("KON-1400");
    }
}
