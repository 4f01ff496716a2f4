package kontor.ingress;

import io.helidon.webserver.WebServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import kontor.ingress.access.Keys;
import kontor.ingress.access.OidcClient;
import kontor.ingress.access.SubPrefixes;
import kontor.ingress.http.PublicPath;
import kontor.ingress.routes.operations.HealthRoutes;
import kontor.ingress.server.IoWatchdog;
import kontor.ingress.server.RequestHandler;
import kontor.ingress.server.StartingHandler;
import kontor.ingress.server.WebServers;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Causes;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;

/**
 * Internal: the HTTP port of a node, which it opens before its store. Until an {@link Ingress} takes it over, the
 * liveness check succeeds, streams are told to reconnect, and every other request gets 503.
 */
public final class HttpPort implements AutoCloseable {
    /** A client that neither sends nor reads for this long is disconnected. */
    private static final Duration IO_TIMEOUT = Duration.ofSeconds(30);

    final IngressSettings settings;
    final IoWatchdog watchdog = new IoWatchdog(IO_TIMEOUT);
    private final StartingHandler handler;
    private final WebServer server;

    private HttpPort(IngressSettings settings) {
        this.settings = settings;
        this.handler = new StartingHandler(
                HealthRoutes::whileStarting, settings.customers().origins(), watchdog);
        this.server = WebServers.create(settings, watchdog, handler);
    }

    /** Begins to listen. Refused if the port is in use (KON-1202), or if the server could not work with these settings. */
    public static HttpPort open(IngressSettings settings) {
        refuseInvalid(settings);
        // Helidon would log a stack trace, and not tell us the reason.
        whyUnavailable(settings).ifPresent(reason -> {
            throw taken(settings, reason);
        });
        var port = new HttpPort(settings);
        try {
            port.server.start();
            // Helidon does not throw if it cannot listen; it logs the reason and returns.
            if (!port.server.isRunning()) {
                throw new IllegalStateException("the port is in use, or the address is not one of this machine");
            }
            return port;
        } catch (RuntimeException e) {
            port.close();
            throw taken(settings, e);
        }
    }

    /** Returns why a server could not listen at this address now. */
    @ApiStatus.Internal
    public static Optional<Exception> whyUnavailable(IngressSettings settings) {
        // It only binds, so that no client is accepted and dropped.
        try (var socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getByName(settings.host()), settings.port()));
            return Optional.empty();
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of(e);
        }
    }

    private static KontorException taken(IngressSettings settings, Exception cause) {
        return new KontorException(
                Code.HTTP_PORT_TAKEN,
                "cannot listen on " + settings.host() + ":" + settings.port() + ": "
                        + Causes.root(cause).getMessage()
                        + "; stop what uses the port, or choose another one (--port or KONTOR_HTTP_PORT)",
                cause);
    }

    // Whether the store has keys is not known yet.
    private static void refuseInvalid(IngressSettings settings) {
        settings.check(true);
        var _ = settings.isLoopback();
        settings.customers().publicPaths().forEach(PublicPath::parse);
        var oidc = settings.access().oidc();
        if (oidc != null) {
            var _ = new OidcClient(oidc, InstantSource.system());
        }
    }

    /**
     * Refuses an address that other machines reach if neither the settings nor the store have a key (KON-1201), and issuers whose
     * customers could see the rows of earlier ones (KON-1203).
     */
    public void refuseUnsafeAccess(Keys keys) {
        settings.check(keys.ring().closed());
        SubPrefixes.check(settings.access().issuers(), keys.ring());
    }

    void handOver(RequestHandler next) {
        handler.handOver(next);
    }

    int number() {
        return server.port();
    }

    @Override
    public void close() {
        server.stop();
        handler.release();
        watchdog.close();
    }
}
