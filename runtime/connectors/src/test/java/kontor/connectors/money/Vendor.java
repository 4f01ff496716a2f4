package kontor.connectors.money;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import kontor.kernel.model.Json;
import org.jspecify.annotations.Nullable;

/** A vendor's server on this machine, which handles one request at a time. */
abstract class Vendor implements AutoCloseable {
    private final HttpServer server;

    record Answer(int status, JsonNode body, boolean replayed) {
        static Answer ok(JsonNode body) {
            return new Answer(200, body, false);
        }
    }

    Vendor() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the answer, or null if it is to be lost. */
    abstract @Nullable Answer answer(String request, Map<String, String> query, String body, @Nullable String key);

    final String start() {
        server.createContext("/", this::handle);
        server.start();
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private synchronized void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            var answer = answer(
                    exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath(),
                    form(exchange.getRequestURI().getRawQuery()),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                    exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            if (answer != null) {
                var bytes = Json.bytes(answer.body());
                exchange.getResponseHeaders().add("Connection", "close");
                exchange.getResponseHeaders().add("Idempotent-Replayed", Boolean.toString(answer.replayed()));
                exchange.sendResponseHeaders(answer.status(), bytes.length);
                exchange.getResponseBody().write(bytes);
            }
        }
    }

    static Map<String, String> form(@Nullable String text) {
        var fields = new HashMap<String, String>();
        for (var pair : text == null || text.isEmpty() ? new String[0] : text.split("&", -1)) {
            var parts = pair.split("=", 2);
            fields.put(
                    URLDecoder.decode(parts[0], StandardCharsets.UTF_8),
                    URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
        }
        return fields;
    }

    @Override
    public final void close() {
        server.stop(0);
    }
}
