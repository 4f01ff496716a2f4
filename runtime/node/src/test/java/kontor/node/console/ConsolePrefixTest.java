package kontor.node.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.concurrent.Executors;
import kontor.examples.saas.AcmeAnalytics;
import kontor.node.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console behind a proxy that serves the node under a path prefix. */
@Tag("slow")
@UsesConsole
class ConsolePrefixTest {
    private static final String PREFIX = "/kontor";

    /** Forwards the paths below the prefix, and serves nothing else. */
    private static HttpServer proxy(String url, HttpClient http) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext(PREFIX + "/", exchange -> passOn(exchange, url, http));
        server.start();
        return server;
    }

    private static void passOn(HttpExchange exchange, String url, HttpClient http) throws IOException {
        var path = exchange.getRequestURI().toString().substring(PREFIX.length());
        try (exchange) {
            var answer =
                    http.send(HttpRequest.newBuilder(URI.create(url + path)).build(), BodyHandlers.ofInputStream());
            answer.headers()
                    .firstValue("content-type")
                    .ifPresent(type -> exchange.getResponseHeaders().set("Content-Type", type));
            exchange.sendResponseHeaders(answer.statusCode(), 0);
            answer.body().transferTo(exchange.getResponseBody());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void itFindsItsFilesAndTheNode(Console console) throws IOException {
        try (var node = TestNode.start(null, Map.of(), AcmeAnalytics.class);
                var http = HttpClient.newHttpClient()) {
            var proxy = proxy(node.url(), http);
            var url = "http://127.0.0.1:" + proxy.getAddress().getPort() + PREFIX + "/";
            try (var window = console.open(url)) {
                window.page().navigate(url + "#/db/Account");
                assertThat(window.page().locator("tbody")).containsText(" yet. ");
                window.page().navigate(url + "#/schedules");
                assertThat(window.page().locator("tbody")).containsText("AcmeAnalytics");
            } finally {
                proxy.stop(0);
            }
        }
    }
}
