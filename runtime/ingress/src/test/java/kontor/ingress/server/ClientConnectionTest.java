package kontor.ingress.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.helidon.http.DirectHandler;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.HttpRouting;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import kontor.ingress.IngressSettings;
import kontor.ingress.http.RateLimiter;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.ingress.http.Router;
import kontor.ingress.metrics.PrometheusMetrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Client behaviour on the wire, byte by byte. */
@Tag("slow")
@Timeout(600)
class ClientConnectionTest {
    /** The server's timeout in tests that are not about it. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final List<Duration> SHORT_TIMEOUTS =
            List.of(Duration.ofMillis(400), Duration.ofMillis(1_600), Duration.ofSeconds(6), Duration.ofSeconds(20));
    private static final int LARGE = 8_000_000;

    private IoWatchdog watchdog;
    private WebServer server;
    /** The pause after each piece of a request. */
    private Duration pause = Duration.ofMillis(200);

    @BeforeEach
    void startPatient() {
        start(PATIENCE);
    }

    private void start(Duration timeout) {
        watchdog = new IoWatchdog(timeout);
        var doc = new Route.Doc("", List.of(), null, 200, null);
        var routes = List.of(
                Route.of(
                        "POST",
                        "/health/body",
                        doc,
                        call -> Reply.text(200, "text/plain", "" + call.body(1_000_000).length)),
                Route.of("GET", "/health/large", doc, _ -> Reply.of(200, "text/plain", new byte[LARGE])),
                Route.of("GET", "/health/key", doc, call -> Reply.text(200, "text/plain", "" + call.idempotencyKey())),
                Route.of(
                        "GET",
                        "/health/flow",
                        doc,
                        _ -> Reply.streamed("text/plain", out -> {
                            out.write("one,".getBytes(UTF_8));
                            out.flush();
                            out.write("two".getBytes(UTF_8));
                        })));
        var handler = new RequestHandler(
                new Router(routes),
                Guards.of(IngressSettings.loopback(0), new RateLimiter(0, System::nanoTime)),
                new ActiveRequests(),
                new PrometheusMetrics(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT)),
                watchdog,
                List.of());
        var direct = DirectHandlers.builder();
        for (var event : DirectHandler.EventType.values()) {
            direct.addHandler(event, new ProtocolErrorHandler());
        }
        server = WebServer.builder()
                .host("127.0.0.1")
                .port(0)
                .shutdownHook(false)
                .protocolsDiscoverServices(false)
                .addConnectionSelector(new ConnectionSelector(
                        8_000, watchdog, new ConnectionSelector.Timeouts(timeout, timeout.multipliedBy(2))))
                .directHandlers(direct.build())
                .addRouting(HttpRouting.builder().addFilter(handler))
                .build()
                .start();
    }

    @AfterEach
    void stop() {
        server.stop();
        watchdog.close();
    }

    private interface Check {
        void run() throws IOException;
    }

    /**
     * Runs a check with pauses of half the server's timeout. A busy machine may stretch a pause beyond the timeout, so a check that fails is
     * repeated with both scaled up. A server with the wrong rule fails at every scale.
     */
    private void withShortTimeout(Check check) throws IOException {
        for (var timeout : SHORT_TIMEOUTS) {
            stop();
            start(timeout);
            pause = timeout.dividedBy(2);
            try {
                check.run();
                return;
            } catch (AssertionError | IOException e) {
                if (timeout.equals(SHORT_TIMEOUTS.getLast())) {
                    throw e;
                }
            }
        }
    }

    private Socket open() throws IOException {
        var socket = new Socket("127.0.0.1", server.port());
        socket.setSoTimeout(Math.toIntExact(PATIENCE.toMillis()));
        return socket;
    }

    /** Sends a request, and reads until the server closes the connection. */
    private String sent(String... pieces) throws IOException {
        try (var socket = open()) {
            for (var piece : pieces) {
                socket.getOutputStream().write(piece.getBytes(ISO_8859_1));
                LockSupport.parkNanos(pause.toNanos());
            }
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String get(String path, String... headers) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n"
                + String.join(
                        "", List.of(headers).stream().map(one -> one + "\r\n").toList()) + "\r\n";
    }

    @Test
    void aHeaderIsTheTextThatWasSent() throws IOException {
        for (var charset : List.of(UTF_8, ISO_8859_1)) {
            var key = new String("M\u00fcller-1".getBytes(charset), ISO_8859_1);
            assertThat(sent(get("/health/key", "Idempotency-Key: " + key))).endsWith("\r\n\r\nM\u00fcller-1");
        }
    }

    @Test
    void http10IsServedEvenWithoutAHostHeader() throws IOException {
        assertThat(sent("GET /health/key HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.1 200")
                .contains("Connection: close")
                .endsWith("\r\n\r\nnull");
        assertThat(sent(
                        "POST /health/body HTTP/1.0\r\nHost: localhost\r\nConnection: keep-alive\r\nContent-Length: 5\r\n\r\nab",
                        "cde"))
                .startsWith("HTTP/1.1 200")
                .endsWith("\r\n\r\n5");
    }

    @Test
    void http10ResponsesAreNotChunked() throws IOException {
        assertThat(sent("GET /health/flow HTTP/1.0\r\nHost: localhost\r\n\r\n")).endsWith("\r\n\r\none,two");
        assertThat(sent(get("/health/flow"))).contains("chunked").endsWith("0\r\n\r\n");
    }

    @Test
    void anInvalidUpgradeStaysOnHttp11() throws IOException {
        assertThat(sent(get("/health/key", "Upgrade: h2c"))).startsWith("HTTP/1.1 200");
        assertThat(sent(get("/health/key", "Upgrade: h2c", "HTTP2-Settings: !")))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void aBodyWithABadChunkIsMalformed() throws IOException {
        var head = "POST /health/body HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n";
        assertThat(sent(head + "zz\r\nabc\r\n0\r\n\r\n"))
                .startsWith("HTTP/1.1 400")
                .contains("KON-1400", "malformed");
    }

    @Test
    void aRequestThatIsNotHttpGetsAProblem() throws IOException {
        assertThat(sent("nonsense\r\n\r\n")).startsWith("HTTP/1.1 400").contains("KON-1400");
    }

    @Test
    void aSlowBodyIsReadAndASilentOneIsNot() throws IOException {
        withShortTimeout(() -> {
            var head =
                    "POST /health/body HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Length: 8\r\n\r\n";
            // In total this takes longer than the timeout.
            assertThat(sent(head, "a", "b", "c", "d", "e", "f", "g", "h")).endsWith("\r\n\r\n8");
            assertThat(sent(head + "a")).doesNotContain("200");
        });
    }

    @Test
    void aSlowReaderGetsTheWholeBody() throws IOException {
        withShortTimeout(() -> {
            try (var socket = new Socket()) {
                socket.setReceiveBufferSize(32 * 1024);
                socket.connect(new InetSocketAddress("127.0.0.1", server.port()));
                socket.getOutputStream().write(get("/health/large").getBytes(UTF_8));
                int read = 0;
                for (var piece = read(socket); piece > 0; piece = read(socket)) {
                    read += piece;
                    LockSupport.parkNanos(pause.toNanos() / 4);
                }
                assertThat(read).isGreaterThan(LARGE);
            }
        });
    }

    private static int read(Socket socket) throws IOException {
        return socket.getInputStream().readNBytes(LARGE / 20).length;
    }

    @Test
    void aConnectionWithoutARequestEnds() throws IOException {
        withShortTimeout(() -> {
            assertThat(sent()).isEmpty();
            assertThat(sent("GET /health/key HT")).isEmpty();
            assertThat(sent("GET /health/key HTTP/1.1\r\nHost: localhost\r\n")).isEmpty();
        });
    }

    @Test
    void anEndlessRequestHeadTimesOut() throws IOException {
        withShortTimeout(() -> {
            try (var socket = open()) {
                var out = socket.getOutputStream();
                out.write("GET /health/key HTTP/1.1\r\n".getBytes(UTF_8));
                assertThat(socket.getInputStream().available()).isZero();
                long began = System.nanoTime();
                while (isOpen(socket)) {
                    out.write("X: y\r\n".getBytes(UTF_8));
                    out.flush();
                    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(pause.multipliedBy(40));
                }
            }
        });
    }

    // Reads briefly: the end of the stream means that the connection is closed.
    private static boolean isOpen(Socket socket) throws IOException {
        socket.setSoTimeout(50);
        try {
            return socket.getInputStream().read() >= 0;
        } catch (java.net.SocketTimeoutException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    @Test
    void aClientMayBeIdleBetweenTwoRequests() throws IOException {
        withShortTimeout(() -> {
            var request = "GET /health/key HTTP/1.1\r\nHost: localhost\r\n\r\n";
            var answers = sent(request, "", "", request);
            assertThat(answers.split("HTTP/1.1 200", -1)).hasSize(3);
        });
    }
}
