package kontor.harness.workload;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Function;
import kontor.harness.contender.Shop;
import kontor.harness.load.Sender;
import kontor.harness.system.Time;
import kontor.harness.workload.OrderCalls.Action;
import kontor.kernel.model.Json;

/**
 * The partner of one contender's orders. It answers {@code POST /charge/ORDER}, {@code /ship/ORDER} and {@code /refund/ORDER} at once,
 * refuses to ship a tenth, and confirms each charge with an event.
 */
final class OrderPartner implements AutoCloseable {
    private static final int NO_CONTENT = 204;
    private static final int REFUSED = 422;
    private static final int UNAVAILABLE = 503;
    private static final int ATTEMPTS = 100;
    private static final Duration RETRY = Duration.ofMillis(100);

    final OrderCalls calls = new OrderCalls();
    private final List<Sender> engine;
    private final Function<String, byte[]> confirmation;
    private final Consumer<String> problems;
    private final ExecutorService confirming = Executors.newCachedThreadPool();
    private final HttpServer server = Partner.listen();

    /** {@code confirmation} gives the request to the engine for the reference of a charge. */
    OrderPartner(List<InetSocketAddress> engine, Function<String, byte[]> confirmation, Consumer<String> problems) {
        this.engine = engine.stream().map(Sender::new).toList();
        this.confirmation = confirmation;
        this.problems = problems;
        // Nothing waits, so the server's own thread answers, which saves a hand-over for each call.
        server.createContext("/", this::serve);
        server.start();
    }

    String url() {
        return Partner.url(server);
    }

    private void serve(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath().split("/", -1);
        var action = Action.valueOf(path[1].toUpperCase(Locale.ROOT));
        int order = Integer.parseInt(path[2].substring(1));
        var body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        try (exchange) {
            calls.add(action, order, exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            calls.arrivedFrom(exchange.getRemoteAddress().getPort());
            // A response without a body is one packet, which Nagle's algorithm does not hold back.
            exchange.sendResponseHeaders(action == Action.SHIP && Shop.isRefused(order) ? REFUSED : NO_CONTENT, -1);
        }
        if (action == Action.CHARGE) {
            confirming.execute(
                    () -> confirm(order, Json.parse(body).path("reference").asText()));
        }
    }

    private void confirm(int order, String reference) {
        var sender = engine.get(order % engine.size());
        var request = confirmation.apply(reference);
        calls.confirming(order);
        try {
            int status = sender.send(request);
            for (int attempt = 1; status == UNAVAILABLE && attempt < ATTEMPTS; attempt++) {
                Time.pause(RETRY);
                status = sender.send(request);
            }
            if (status / 100 != 2) {
                problems.accept("the confirmation of order " + order + " was answered " + status);
            }
        } catch (IOException e) {
            problems.accept("the confirmation of order " + order + " got no response: " + e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        confirming.shutdownNow();
        engine.forEach(Sender::close);
    }
}
