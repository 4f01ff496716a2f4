package kontor.node.restore;

import static kontor.node.change.Operator.await;
import static kontor.node.cli.CommandLines.kontor;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import kontor.kernel.port.Meters;
import kontor.node.KontorNode;
import kontor.node.OpenStore;
import kontor.node.access.Caller;
import kontor.node.change.Operator;
import kontor.node.change.Sources;
import kontor.node.webhook.Partner;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of what an abandoned timeline did, and what a person does with it before resuming. */
@Tag("slow")
final class AbandonedTest {
    private static final String COUNTS = "mail 2, charge 2, fetch 1, webhook 1, step 2; 3 may be repeated";

    private static final Sources SHOP = Sources.of("shop", "Shop")
            .type("shop.Sale", "@Noun public record Sale(String id) {}")
            .type("shop.Shop", """
                    import kontor.sdk.api.ShippoApi.*;

                    public final class Shop implements Business {
                        final Rule sell = on($.Sale.created, sale -> {
                            var paid = api.stripe.createPaymentIntent(BigDecimal.TEN, "cus_ada");
                            api.stripe.paymentStatus(paid.id());
                            api.stripe.refund(paid.id(), new BigDecimal("3.50"));
                            var home = new Address("Ada", "1 Main St", "Berlin", null, "10115", "DE");
                            api.shippo.createShipment(home, home, List.of(new Parcel(BigDecimal.ONE, "10x10x10")));
                            api.sqlOrEmbedded("books").transaction("post", connection -> {});
                            api.sqlOrEmbedded("books").query("look", Integer.class, connection -> 1);
                            api.slack.send("#sales", "Sold");
                        });
                    }
                    """);

    @TempDir
    Path folder;

    @AutoClose
    private final Partner partner = new Partner();

    @AutoClose
    private final Mailbox mailbox = new Mailbox();

    private Instant copy() throws IOException {
        var file = Files.createDirectory(folder.resolve("restored")).resolve("kontor.db");
        var printed = kontor(
                "backup", file.toString(), "--data", folder.resolve("data").toString());
        assertThat(printed.exit()).as(printed.err()).isZero();
        return Instant.now();
    }

    private String backup() {
        return "kontor.backup.to = \"" + folder.resolve("place") + "\"\n";
    }

    private String restore(String data, Instant moment) {
        var printed = kontor(
                "restore",
                "--conf",
                folder.resolve("data.conf").toString(),
                "--data",
                folder.resolve(data).toString(),
                "--at",
                moment.toString());
        assertThat(printed.exit()).as(printed.err()).isZero();
        return printed.out();
    }

    private static String book(Operator desk, String guest) {
        desk.write("POST", "/db/Guest/" + guest, "{'email':'" + guest + "-private@example.com'}");
        var run = desk.send("Guest.booked", "{'id':'" + guest + "'}");
        desk.awaitState(run, "sleeping");
        return run;
    }

    private static void awaitQuiet(Operator desk, int mails) {
        await(
                () -> desk.get("/runs?rule=BuiltIn.Deliveries.deliver&state=completed")
                        .get("items"),
                all -> all.size() == mails);
    }

    /** Reads the list in small pages. */
    private static List<JsonNode> list(Caller admin) {
        var items = new ArrayList<JsonNode>();
        for (var cursor = "0"; cursor != null; ) {
            var page = admin.get("/abandoned?limit=2&cursor=" + cursor).json();
            page.get("items").forEach(items::add);
            cursor = page.get("cursor").asText(null);
        }
        return items;
    }

    private static List<String> briefly(List<JsonNode> items) {
        return items.stream()
                .map(item -> List.of("/kind", "/outcome", "/repeats", "/origin/subject").stream()
                        .map(pointer -> item.at(pointer).asText(""))
                        .collect(Collectors.joining(" "))
                        .strip())
                .toList();
    }

    @Test
    void itNamesEachCallWithTheRunThatWouldRepeatItAndForgettingReachesIt() throws Exception {
        var inn = Inn.in(folder, partner, mailbox);
        Instant moment;
        String ada;
        String bob;
        try (var node = KontorNode.start(inn.config("data", backup()), inn.businesses())) {
            var desk = new Operator(node.url());
            ada = book(desk, "ada");
            bob = book(desk, "bob");
            desk.write("POST", "/subscriptions", "{'url':'" + partner.url() + "','events':['Guest.created']}");
            moment = Instant.now().plusSeconds(1);
            await(Instant::now, moment.plusSeconds(2)::isBefore);
            desk.finish(ada);
            desk.write("POST", "/runs/" + bob + "/cancel", "");
            desk.finish(book(desk, "cyd"));
            awaitQuiet(desk, 2);
            await(() -> desk.count("WebhookDelivery", "{'state':'sent'}"), sent -> sent == 1);
        }
        var lines = restore("restored", moment);
        assertThat(lines).contains(COUNTS, ada, "last second");
        assertThat(lines + Files.readString(folder.resolve("restored/kontor.db"), StandardCharsets.ISO_8859_1))
                .doesNotContain("-private@");

        try (var node = KontorNode.start(inn.config("restored", backup()), inn.businesses())) {
            assertThat(node.isPaused()).isTrue();
        }
        // The timeline that this one abandons has done nothing, and the list is the same.
        assertThat(restore("again", moment)).contains(COUNTS);

        int taken = partner.taken().size();
        try (var node = inn.start("again")) {
            var admin = new Caller(node.url(), "");
            assertThat(admin.get("/pause").at("/cause")).isEqualTo("restore");
            assertThat(briefly(list(admin)))
                    .containsExactlyInAnyOrder(
                            "mail done run ada",
                            "charge done run ada",
                            "step done run ada",
                            "run cancelled back bob",
                            "fetch done no cyd",
                            "mail done no cyd",
                            "charge done no cyd",
                            "step done no cyd",
                            "webhook done no cyd");
            assertThat(kontor("abandoned", "--url", node.url(), "--json").out())
                    .contains("ada-private@example.com", "cyd-private@example.com", "cus_ada", "80");
            assertThat(kontor("abandoned", "--url", node.url()).out()).contains(ada, "mail");
            forgetAndCancel(admin, List.of(ada, bob));
            assertThat(admin.post("/resume", "").at("/paused")).isEqualTo("false");
            new Operator(node.url()).write("POST", "/db/Guest/dan", "{'email':'dan@example.com'}");
            assertThat(partner.awaitTaken(taken + 1).getLast().json().get("id").asText())
                    .startsWith("Guest.created/dan/1~");
        }
        try (var store = OpenStore.withoutNouns(inn.config("again", ""), Meters.NONE)) {
            assertThat(Timelines.of(store.plain()).restores()).hasSize(1);
        }
        assertThat(mailbox.recipients()).hasSize(2);
    }

    private static void forgetAndCancel(Caller admin, List<String> runs) {
        for (var run : runs) {
            assertThat(admin.post("/runs/" + run + "/cancel", "").at("/state")).isEqualTo("cancelled");
        }
        // The restored store has never had the second of them.
        for (var guest : List.of("ada", "cyd")) {
            assertThat(admin.post("/db/Guest/" + guest + "/forget", "").status())
                    .isEqualTo(204);
        }
        assertThat(list(admin).toString())
                .contains("[forgotten]", "\"state\":\"cancelled\"")
                .doesNotContain("-private@");
    }

    @Test
    void refundsLabelsTransactionsAndPostsAreListedAndReadsAreNot() throws Exception {
        var shop = new Inn(folder, SHOP.jar(folder), mailbox);
        var slack = slack();
        var settings = "kontor.slack { token-file = \"%s\", url = \"http://127.0.0.1:%d/\" }"
                .formatted(
                        Files.writeString(folder.resolve("token"), "xoxb-test"),
                        slack.getAddress().getPort());
        Instant moment;
        try (var node = KontorNode.start(shop.config("data", settings), shop.businesses())) {
            var desk = new Operator(node.url());
            moment = copy();
            desk.write("POST", "/db/Sale/one", "{}");
            awaitQuiet(desk, 1);
        } finally {
            slack.stop(0);
        }
        assertThat(shop.afterRestore("restored", "data", moment).getFirst())
                .endsWith("slack 1, charge 1, refund 1, label 1, sql 1; 0 may be repeated.");

        try (var node = shop.start("restored")) {
            var items = list(new Caller(node.url(), "")).stream()
                    .collect(Collectors.toMap(item -> item.get("kind").asText(), item -> item));
            assertThat(items.get("slack").at("/details/to").asText()).isEqualTo("#sales");
            assertThat(items.get("refund").at("/details/amount").decimalValue()).isEqualByComparingTo("3.50");
            assertThat(items.get("label").at("/details/trackingNumber").asText())
                    .isNotEmpty();
            assertThat(items.get("sql").get("target").asText()).contains("books", "post");
            assertThat(items.values())
                    .allMatch(item -> item.at("/origin/subject").asText().equals("one"));
        }
    }

    private static HttpServer slack() throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("{\"ok\":true,\"ts\":\"1.2\"}".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        return server;
    }

    @Test
    void revokedKeysStayRevokedAndOtherWithdrawalsAreNamed() throws Exception {
        var inn = Inn.in(folder, partner, mailbox);
        Instant moment;
        Map<String, String> keys;
        String subscription;
        try (var node = inn.start("data")) {
            var open = new Caller(node.url(), "");
            var admin = open.with(
                    open.post("/keys", "{'name':'root','roles':['admin']}").at("/key"));
            var gone = admin.post("/keys", "{'name':'gone','roles':['reader']}").at("/key");
            var old = admin.post("/keys", "{'name':'turned','roles':['operator']}")
                    .at("/key");
            subscription = admin.post("/subscriptions", "{'url':'" + partner.url() + "','events':['Guest.rang']}")
                    .at("/id");
            admin.post("/db/ApiKey/leaked", "{'account':'a','hash':'1'}");
            admin.post("/db/ApiKey/kept", "{'account':'a','hash':'2'}");
            moment = copy();
            admin.post("/keys/gone/revoke", "");
            var fresh = admin.post("/keys/turned/rotate", "{'graceSeconds':0}").at("/key");
            admin.send("DELETE", "/db/ApiKey/leaked", "");
            admin.post("/subscriptions/" + subscription + "/pause", "");
            admin.post("/schedules/Inn.clock/pause", "");
            keys = Map.of("root", admin.key(), "gone", gone, "old", old, "fresh", fresh);
        }
        assertThat(inn.afterRestore("restored", "data", moment))
                .anyMatch(line -> line.contains("key gone: revoked, and stays so"))
                .anyMatch(line -> line.startsWith("Keys in force: root, turned."));

        try (var node = inn.start("restored")) {
            var admin = new Caller(node.url(), keys.get("root"));
            assertThat(admin.with(keys.get("gone")).get("/pause").status()).isEqualTo(401);
            assertThat(admin.with(keys.get("old")).get("/pause").status()).isEqualTo(401);
            assertThat(admin.get("/db/ApiKey/leaked").status()).isEqualTo(410);
            assertThat(admin.get("/db/ApiKey/kept").status()).isEqualTo(200);
            assertThat(briefly(list(admin)))
                    .containsExactly(
                            "api_key revoked no",
                            "key revoked no",
                            "key rotated no",
                            "subscription paused back",
                            "schedule paused back");

            var operator = admin.with(keys.get("fresh"));
            assertThat(operator.get("/pause").at("/paused")).isEqualTo("true");
            assertThat(operator.get("/abandoned").status()).isEqualTo(403);
            assertThat(operator.post("/resume", "").status()).isEqualTo(403);
            assertThat(operator.post("/schedules/Inn.clock/pause", "").at("/paused"))
                    .isEqualTo("true");
            assertThat(admin.post("/subscriptions/" + subscription + "/pause", "")
                            .at("/state"))
                    .isEqualTo("paused");
            assertThat(admin.post("/keys/turned/revoke", "").status()).isEqualTo(200);
            assertThat(admin.post("/resume", "").at("/by")).isEqualTo("root");
        }
    }
}
