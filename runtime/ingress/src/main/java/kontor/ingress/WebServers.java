package kontor.ingress;

import io.helidon.common.socket.SocketOptions;
import io.helidon.http.DirectHandler;
import io.helidon.webserver.ErrorHandling;
import io.helidon.webserver.WebServer;
import io.helidon.webserver.http.DirectHandlers;
import io.helidon.webserver.http.HttpRouting;

/** Configures Helidon's server. */
final class WebServers {
    private WebServers() {}

    /** Returns a server, not yet started, that passes every request to the handler. */
    static WebServer create(IngressSettings settings, IoWatch watch, Exchange exchange) {
        var direct = DirectHandlers.builder();
        for (var event : DirectHandler.EventType.values()) {
            direct.addHandler(event, new Unrouted());
        }
        return WebServer.builder()
                .host(settings.host())
                .port(settings.port())
                .shutdownHook(false)
                .featuresDiscoverServices(false)
                .protocolsDiscoverServices(false)
                .addConnectionSelector(
                        new Connections(settings.limits().headerBytes(), watch, Connections.Patience.USUAL))
                .maxTcpConnections(settings.limits().connections())
                .connectionOptions(SocketOptions.builder().tcpNoDelay(true).build())
                .directHandlers(direct.build())
                .errorHandling(ErrorHandling.builder().includeEntity(true).build())
                .addRouting(HttpRouting.builder().addFilter(exchange))
                .build();
    }
}
