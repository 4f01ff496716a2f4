package kontor.node.change;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A service on the loopback address that a step's body calls. It notes each request with its idempotency key, in order. */
public final class Crm implements AutoCloseable {
    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private volatile Function<Request, Answer> answers = _ -> Answer.OK;

    /** A request, which names what it does and for whom. */
    public record Request(String action, String id, String key) {}

    /** The reaction to a request. */
    public enum Answer {
        OK,
        DOWN,
        /** The connection stays open. */
        NONE
    }

    public Crm() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 2_000);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Returns the source of a business's client. It blocks in a plain socket, as old libraries do. */
    public String client() {
        return """
                final class Crm {
                    static String call(String action, String id, String key) throws java.io.IOException {
                        var url = java.net.URI.create("http://127.0.0.1:%d/" + action + "/" + id + "/" + key).toURL();
                        var connection = url.openConnection();
                        connection.setRequestProperty("Connection", "close");
                        try (var answer = connection.getInputStream()) {
                            return new String(answer.readAllBytes());
                        }
                    }
                }""".formatted(server.getAddress().getPort());
    }

    public void answer(Function<Request, Answer> with) {
        answers = with;
    }

    public List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Returns the key of each request of an action for an id. */
    public List<String> keys(String action, String id) {
        return requests.stream()
                .filter(request ->
                        request.action().equals(action) && request.id().equals(id))
                .map(Request::key)
                .toList();
    }

    private void handle(HttpExchange exchange) throws IOException {
        var path = exchange.getRequestURI().getPath().split("/", -1);
        var request = new Request(path[1], path[2], path[3]);
        var answer = answers;
        requests.add(request);
        var reaction = answer.apply(request);
        if (reaction != Answer.NONE) {
            try (exchange) {
                var receipt = ("receipt-" + requests.size()).getBytes(UTF_8);
                exchange.sendResponseHeaders(reaction == Answer.OK ? 200 : 503, receipt.length);
                exchange.getResponseBody().write(receipt);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
