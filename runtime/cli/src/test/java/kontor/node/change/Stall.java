package kontor.node.change;

import static kontor.node.change.Operator.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.connectors.sandbox.Sandbox;
import kontor.node.Businesses;
import kontor.node.KontorNode;
import kontor.node.access.Caller;
import kontor.node.config.NodeConfig;

/** A business that sells through checkout links, with a Stripe that outlives its nodes and can fail. */
final class Stall implements AutoCloseable {
    static final String KEY = "k".repeat(32);

    static final Sources SOURCES = Sources.of("stall", "Stall")
            .type("stall.Buyer", "@Noun public record Buyer(String id, @Personal String name) {}")
            .type("stall.Sale", "@Noun public record Sale(String id, @Nullable String outcome) {}")
            .type("stall.Stall", """
                    import kontor.sdk.builtin.CheckoutLink;

                    public final class Stall implements Business {
                        final Policy buyers = Policy.forRole("buyer").reads($.CheckoutLink).whose($.CheckoutLink.account, "sub");

                        final Rule sell = on($.Sale.created, sale -> {
                            var name = db.find($.Buyer, sale.id()).map(Buyer::name).orElse("<you>");
                            var link = send($.CheckoutLink.request, CheckoutLink.Request.forOrder(sale.id(), "stranger-" + sale.id(), money("30"))
                                    .describedAs("A lamp for " + name).returningTo("https://stall.example/?a=\\"b"));
                            db.update($.Sale, sale.id(), $.Sale.outcome.to(link.outcome().status().name()));
                        });
                    }""");

    final Sandbox stripe = Sandbox.start(Clock.systemUTC());
    final Path jar;

    /** The status with which Stripe fails; 0 while it works. */
    volatile int failure;

    KontorNode node;
    Caller staff;

    private final Path folder;
    private final HttpServer front = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);

    Stall(Path folder) throws IOException {
        this.folder = folder;
        jar = SOURCES.jar(folder);
        front.createContext("/", this::forward);
        front.start();
    }

    private void forward(HttpExchange exchange) throws IOException {
        try (exchange) {
            var given = exchange.getRequestHeaders();
            var headers = Stream.of("Authorization", "Content-Type", "Idempotency-Key")
                    .filter(given::containsKey)
                    .flatMap(name -> Stream.of(name, given.getFirst(name)))
                    .toArray(String[]::new);
            var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            int status = failure;
            var answer = status == 0
                    ? new Caller(stripe.stripe(), "")
                            .send(
                                    exchange.getRequestMethod(),
                                    exchange.getRequestURI().toString(),
                                    body,
                                    headers)
                    : new Caller.Answer(status, "{\"error\":{\"type\":\"invalid_request_error\",\"message\":\"No.\"}}");
            exchange.sendResponseHeaders(answer.status(), 0);
            exchange.getResponseBody().write(answer.text().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Replaces the node with one on this data folder. */
    void start(String data, String settings) throws IOException, InterruptedException {
        stop();
        var secret = Files.writeString(folder.resolve("secret"), KEY);
        var conf = Files.writeString(
                folder.resolve("kontor.conf"), """
                kontor { shards = 4, stripe { url = "http://127.0.0.1:%1$d", key-file = "%2$s" } }
                kontor.webhooks.stripe { scheme = stripe, secret-file = "%2$s" }
                """.formatted(front.getAddress().getPort(), secret) + settings);
        var config = NodeConfig.load(conf, Map.of("KONTOR_HTTP_KEYS", "ops=" + KEY));
        node = KontorNode.start(config.withData(folder.resolve(data)).withPort(0), Businesses.load(List.of(jar)));
        staff = new Caller(node.url(), KEY);
    }

    /** Begins a sale, and returns the path of its link. */
    String sell(String id) {
        assertThat(staff.post("/db/Sale/" + id, "{}").status()).isEqualTo(201);
        return link(id);
    }

    String link(String id) {
        return URI.create(
                        await(() -> staff.get("/db/CheckoutLink/" + id).at("/state/url"), url -> url.contains("/pay/")))
                .getPath();
    }

    HttpResponse<String> open(String path) {
        return new Caller(node.url(), "")
                .exchange("GET", path, "", BodyHandlers.ofString(), "Sec-Fetch-Site", "cross-site");
    }

    /** Returns the page at Stripe to which a link leads. */
    String session(String link) {
        var answer = await(() -> open(link), one -> one.statusCode() != 503);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(303);
        return answer.headers().firstValue("Location").orElseThrow();
    }

    /** Submits a page at Stripe, and does not return to the node. */
    static int submit(String session, String action) {
        return new Caller(session, "")
                .post("", "action=" + action, "Content-Type", "application/x-www-form-urlencoded")
                .status();
    }

    void awaitOutcome(String id, String outcome) {
        await(() -> staff.get("/db/Sale/" + id).at("/state/outcome"), outcome::equals);
    }

    long messages(String type, String subject) {
        return staff.get("/events?limit=200&type=" + type).each("subject").stream()
                .filter(subject::equals)
                .count();
    }

    void stop() {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    @Override
    public void close() {
        stop();
        front.stop(0);
        stripe.close();
    }
}
