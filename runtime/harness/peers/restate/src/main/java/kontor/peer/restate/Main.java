package kontor.peer.restate;

import com.sun.net.httpserver.HttpServer;
import dev.restate.sdk.endpoint.Endpoint;
import dev.restate.sdk.http.vertx.RestateHttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;

/** The services. Arguments: their port, and the one at which the harness asks how many mails were sent. */
public final class Main {
    private static final String LOOPBACK = "127.0.0.1";

    private Main() {}

    public static void main(String[] arguments) throws IOException {
        var email = new Email();
        var endpoint = Endpoint.bind(new Account())
                .bind(email)
                .bind(new Signup())
                .bind(new Order())
                .bind(new Product());
        RestateHttpServer.fromEndpoint(endpoint.build())
                .listen(Integer.parseInt(arguments[0]), LOOPBACK)
                .toCompletionStage()
                .toCompletableFuture()
                .join();
        var counts = HttpServer.create(new InetSocketAddress(LOOPBACK, Integer.parseInt(arguments[1])), 0);
        counts.createContext("/mails", exchange -> {
            try (exchange) {
                var body = Long.toString(email.sent()).getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        counts.start();
    }
}
