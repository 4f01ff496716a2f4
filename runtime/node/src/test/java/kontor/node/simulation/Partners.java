package kontor.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import kontor.kernel.builtin.Handed;
import kontor.kernel.model.Json;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.testkit.virtual.Witness.Call;

/**
 * The world outside: a partner that rules call, a mail server, and a subscriber on the loopback address. Each quotes what it was given
 * when it fails or refuses. The node waits for every answer, so they are called one at a time.
 */
final class Partners implements AutoCloseable {
    static final String CONNECTOR = "partner";
    static final String HOST = "127.0.0.1";

    /** Bound while the body of a step executes. */
    static final ScopedValue<Partners> CURRENT = ScopedValue.newInstance();

    private final RandomGenerator random;
    private final HttpServer subscriber;
    private final Set<String> unwanted = new HashSet<>();
    private final Set<String> unanswered = new HashSet<>();
    private final List<Taken> taken = new ArrayList<>();
    private final List<Hook> hooks = new ArrayList<>();
    private double failing = 0.1;

    /** An effect that the partner has accepted, and its idempotency key. */
    record Taken(String effect, String key) {}

    /** A webhook that the subscriber has accepted. */
    record Hook(String id, JsonNode body) {}

    Partners(RandomGenerator random) {
        this.random = random;
        try {
            var address =
                    new InetSocketAddress(InetAddress.ofLiteral(HOST), Integer.getInteger("kontor.subscriber.port", 0));
            this.subscriber = HttpServer.create(address, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        subscriber.createContext("/", this::hook);
        subscriber.start();
    }

    String url() {
        return "http://" + HOST + ":" + subscriber.getAddress().getPort() + "/hooks";
    }

    /** Sets the share of the calls that fail from now on. */
    synchronized void fail(double share) {
        failing = share;
    }

    /** The partner refuses every call that has the job with this tag. */
    synchronized void refuse(String tag) {
        unwanted.add(tag);
    }

    synchronized boolean refuses(String tag) {
        return unwanted.contains(tag.split(":", 2)[0]);
    }

    /** Whether the partner has accepted a call with this effect, and its answer was lost. */
    synchronized boolean leftUnanswered(String effect) {
        return unanswered.contains(effect);
    }

    synchronized List<Taken> taken() {
        return List.copyOf(taken);
    }

    synchronized List<Hook> hooks() {
        return List.copyOf(hooks);
    }

    /** Drops the calls after the first ones, which a restored node knows nothing of and may repeat in another order. */
    synchronized void rewind(int calls) {
        taken.subList(calls, taken.size()).clear();
    }

    synchronized JsonNode answer(Call call) throws IOException {
        var request = call.request();
        return switch (call.operation()) {
            case "order" -> order(request, call.key());
            case "compose" ->
                Json.object()
                        .put("subject", request.path("subject").asText())
                        .put("body", request.path("body").asText())
                        .put("state", "queued");
            case "deliver" ->
                Json.of(fails() ? Handed.later("451 " + request.path("body").asText()) : Handed.sent());
            default -> throw new IllegalArgumentException("nobody answers " + call);
        };
    }

    private boolean fails() {
        return random.nextDouble() < failing;
    }

    private JsonNode order(JsonNode request, String key) throws IOException {
        var effects = request.get("effects").valueStream().map(JsonNode::asText).toList();
        if (fails()) {
            throw new IOException("the partner answered 503: " + Json.text(request));
        }
        if (effects.stream().anyMatch(this::refuses)) {
            throw new KontorException(Code.FETCH_REFUSED, "the partner answered 422: " + Json.text(request));
        }
        effects.forEach(effect -> taken.add(new Taken(effect, key)));
        if (fails() && random.nextInt(3) == 0) {
            unanswered.addAll(effects);
            throw new IOException("the answer was lost");
        }
        return request;
    }

    private synchronized void hook(HttpExchange exchange) throws IOException {
        try (exchange) {
            var body = Json.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.getResponseHeaders().add("Connection", "close");
            if (fails()) {
                var quote = ("cannot take " + Json.text(body.get("data"))).getBytes(UTF_8);
                exchange.sendResponseHeaders(422, quote.length);
                exchange.getResponseBody().write(quote);
            } else {
                hooks.add(new Hook(exchange.getRequestHeaders().getFirst("webhook-id"), body));
                exchange.sendResponseHeaders(204, -1);
            }
        }
    }

    @Override
    public void close() {
        subscriber.stop(0);
    }
}
