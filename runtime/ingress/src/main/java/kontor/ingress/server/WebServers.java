package kontor.ingress.server;

import io.helidon.common.socket.SocketOptions;
import io.helidon.http.DirectHandler;
import io.helidon.webserver.ErrorHandling;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.HttpRouting;
import kontor.ingress.IngressSettings;

/** Configures Helidon's server. */
public final class WebServers {
    private WebServers() {}

    /** Builds a server that is never started: the first one loads a thousand of Helidon's classes. */
    public static synchronized void loadClasses() {
        var _ = builder().build();
    }

    private static WebServerConfig.Builder builder() {
        return WebServer.builder()
                .shutdownHook(false)
                .featuresDiscoverServices(false)
                .protocolsDiscoverServices(false);
    }

    /** Returns a server, not yet started, that passes every request to the handler. Waits for {@link #loadClasses}. */
    public static synchronized WebServer create(
            IngressSettings settings, IoWatchdog watchdog, StartingHandler handler) {
        var direct = DirectHandlers.builder();
        for (var event : DirectHandler.EventType.values()) {
            direct.addHandler(event, new ProtocolErrorHandler());
        }
        return builder()
                .host(settings.host())
                .port(settings.port())
                .addConnectionSelector(new ConnectionSelector(
                        settings.limits().headerBytes(), watchdog, ConnectionSelector.Timeouts.DEFAULT))
                .maxTcpConnections(settings.limits().connections())
                .connectionOptions(SocketOptions.builder().tcpNoDelay(true).build())
                .contentEncoding(new UndecodedBodies())
                .directHandlers(direct.build())
                .errorHandling(ErrorHandling.builder().includeEntity(true).build())
                .addRouting(HttpRouting.builder().addFilter(handler))
                .build();
    }
}
