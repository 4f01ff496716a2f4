package kontor.connectors;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import kontor.connectors.fetch.FetchConnector;
import kontor.connectors.fetch.FetchSettings;
import kontor.connectors.shippo.ShippoConnector;
import kontor.connectors.shippo.ShippoSettings;
import kontor.connectors.stripe.StripeConnector;
import kontor.connectors.stripe.StripeSettings;
import kontor.connectors.webhook.Sender;
import kontor.connectors.webhook.SenderSettings;
import kontor.kernel.model.Json;
import kontor.kernel.port.Connector;
import kontor.sdk.api.FetchRequest;
import kontor.sdk.api.ShippoApi;
import kontor.sdk.api.StripeApi.NewTransfer;
import kontor.sdk.builtin.Delivery;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A partner closes connections that are kept open. No request is lost to that, and none is sent twice. */
class IdleConnectionsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final List<String> HERE = List.of("127.0.0.1");

    enum Client {
        FETCH,
        WEBHOOK,
        SLACK,
        SHIPPO,
        STRIPE
    }

    private final ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> connections = new CopyOnWriteArrayList<>();
    private final AtomicInteger posts = new AtomicInteger();
    private volatile boolean hangsUp;

    IdleConnectionsTest() throws IOException {}

    @BeforeEach
    void listen() {
        untilClosed(() -> {
            while (true) {
                var connection = server.accept();
                connections.add(connection);
                untilClosed(() -> serve(connection));
            }
        });
    }

    private static void untilClosed(ThrowingCallable work) {
        Thread.ofPlatform().daemon().start(() -> {
            var _ = catchThrowable(work);
        });
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
        closeAll();
    }

    private void serve(Socket connection) throws IOException {
        var in = new BufferedReader(new InputStreamReader(connection.getInputStream(), ISO_8859_1));
        for (var first = in.readLine(); first != null; first = in.readLine()) {
            long length = 0;
            for (var line = in.readLine(); !line.isEmpty(); line = in.readLine()) {
                if (line.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                    length =
                            Long.parseLong(line.substring(line.indexOf(':') + 1).strip());
                }
            }
            assertThat(in.skip(length)).isEqualTo(length);
            if (first.startsWith("POST")) {
                posts.incrementAndGet();
                if (hangsUp) {
                    connection.close();
                }
            }
            connection.getOutputStream().write("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\n{}".getBytes(ISO_8859_1));
        }
    }

    // At once for the client, although a thread is reading the socket.
    private void closeAll() throws IOException {
        for (var connection : connections) {
            if (!connection.isClosed()) {
                connection.shutdownOutput();
                connection.close();
            }
        }
    }

    /** Returns a call that posts once. Its outcome is irrelevant here. */
    private Runnable caller(Client client) {
        var url = "http://127.0.0.1:" + server.getLocalPort();
        var address = new ShippoApi.Address("Ada", "Hauptstr. 1", "Berlin", null, "10115", "DE");
        var parcels = List.of(new ShippoApi.Parcel(BigDecimal.ONE, "30x20x10"));
        ThrowingCallable call = switch (client) {
            case FETCH ->
                of(
                        new FetchConnector(new FetchSettings(TIMEOUT, 10_000, HERE, Map.of(), Map.of())),
                        "fetch",
                        FetchRequest.post(url, "x"));
            case WEBHOOK -> {
                var sender = new Sender(new SenderSettings(HERE, TIMEOUT));
                yield () -> sender.post(url, "id", "{}", List.of(), Instant.EPOCH);
            }
            case SLACK ->
                of(
                        new SlackConnector(new SlackSettings("xoxb", url, TIMEOUT)),
                        "deliver",
                        new Delivery("d", "slack", "c", null, null, "x", null, Delivery.State.QUEUED, 0, null, null));
            case SHIPPO ->
                of(
                        new ShippoConnector(new ShippoSettings("token", url, TIMEOUT)),
                        "createShipment",
                        new ShippoApi.NewShipment(address, address, parcels));
            case STRIPE ->
                of(
                        new StripeConnector(new StripeSettings("sk_test", url, TIMEOUT)),
                        "transfer",
                        new NewTransfer(BigDecimal.ONE, "eur", "acct_1"));
        };
        return () -> {
            var _ = catchThrowable(call);
        };
    }

    private static ThrowingCallable of(Connector connector, String operation, Object request) {
        return () -> connector.call(operation, Json.of(request), "step-1");
    }

    @ParameterizedTest
    @EnumSource
    void aRequestArrivesThoughThePartnerHasClosedTheIdleConnection(Client client) throws IOException {
        var caller = caller(client);
        for (int i = 0; i < 3; i++) {
            caller.run();
            closeAll();
        }

        assertThat(posts).hasValue(3);
    }

    @ParameterizedTest
    @EnumSource
    void anOpenConnectionIsUsedAgainAndARequestThatItLosesIsNotRepeated(Client client) {
        var caller = caller(client);
        caller.run();
        hangsUp = true;
        caller.run();

        assertThat(posts).hasValue(2);
        assertThat(connections).hasSize(1);
    }
}
