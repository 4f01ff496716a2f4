package kontor.connectors.sandbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;

/**
 * A response of the sandbox.
 *
 * @param status the HTTP status
 * @param type the content type
 * @param body the text, which for a redirect is its target
 */
record SandboxResponse(int status, String type, String body) {
    private static final int SEE_OTHER = 303;

    static SandboxResponse redirect(String url) {
        return new SandboxResponse(SEE_OTHER, "text/plain; charset=utf-8", url);
    }

    static SandboxResponse json(int status, JsonNode body) {
        return new SandboxResponse(status, "application/json", Json.text(body));
    }

    static SandboxResponse text(String body) {
        return new SandboxResponse(200, "text/plain; charset=utf-8", body);
    }

    void send(HttpExchange exchange) throws IOException {
        var bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", type);
        exchange.getResponseHeaders().set("Cache-Control", "no-store");
        if (status == SEE_OTHER) {
            exchange.getResponseHeaders().set("Location", body);
        }
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
    }

    /** Returns a name derived from these values, which is the same after a restart. */
    static String name(String... from) {
        return Ids.hash(from).substring(0, 16);
    }
}
