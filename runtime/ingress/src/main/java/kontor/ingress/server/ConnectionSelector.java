package kontor.ingress.server;

import io.helidon.common.buffers.BufferData;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HttpPrologue;
import io.helidon.http.WritableHeaders;
import io.helidon.http.http2.Http2Exception;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.http1.Http1Config;
import io.helidon.webserver.http1.Http1ConnectionSelector;
import io.helidon.webserver.http1.spi.Http1Upgrader;
import io.helidon.webserver.http2.Http2Config;
import io.helidon.webserver.http2.Http2ConnectionSelector;
import io.helidon.webserver.http2.Http2Upgrader;
import io.helidon.webserver.spi.ServerConnection;
import io.helidon.webserver.spi.ServerConnectionSelector;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The protocols of the port: HTTP/1.1, HTTP/1.0, and HTTP/2 by preface or upgrade. Each connection begins as a
 * {@link ClientConnection}, which detects the protocol.
 */
final class ConnectionSelector implements ServerConnectionSelector {
    private final ServerConnectionSelector http1;
    private final ServerConnectionSelector http2;
    private final int headerBytes;
    private final IoWatchdog watchdog;
    private final Timeouts timeouts;

    /**
     * The limits on a client's silence.
     *
     * @param head the time to complete a request head, from its first byte or from the opening of the connection
     * @param idle the time between two requests
     */
    record Timeouts(Duration head, Duration idle) {
        /** Load balancers keep idle connections for a minute or more and expect the same of the node. */
        static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(30), Duration.ofMinutes(5));
    }

    ConnectionSelector(int headerBytes, IoWatchdog watchdog, Timeouts timeouts) {
        var http2 = Http2Config.builder()
                .maxHeaderListSize(headerBytes)
                .validatePath(false)
                .build();
        this.http1 = Http1ConnectionSelector.builder()
                .config(Http1Config.builder()
                        .maxPrologueLength(headerBytes)
                        .maxHeadersSize(headerBytes)
                        // Kontor parses paths and queries itself, with better error messages.
                        .validatePath(false)
                        .validatePrologue(false)
                        .build())
                .addUpgrader(new Upgrade(Http2Upgrader.create(http2)))
                .build();
        this.http2 = Http2ConnectionSelector.builder().http2Config(http2).build();
        this.headerBytes = headerBytes;
        this.watchdog = watchdog;
        this.timeouts = timeouts;
    }

    /** Stays on HTTP/1.1 if a client requests HTTP/2 without its settings (RFC 7540, 3.2.1). */
    private record Upgrade(Http1Upgrader upgrader) implements Http1Upgrader {
        private static final HeaderName SETTINGS = HeaderNames.create("HTTP2-Settings");

        @Override
        public String supportedProtocol() {
            return upgrader.supportedProtocol();
        }

        @Override
        public @Nullable ServerConnection upgrade(
                ConnectionContext context, HttpPrologue prologue, WritableHeaders<?> headers) {
            if (!headers.contains(SETTINGS)) {
                return null;
            }
            try {
                var upgraded = upgrader.upgrade(context, prologue, headers);
                if (context instanceof ClientConnection connection) {
                    connection.upgraded();
                }
                return upgraded;
            } catch (IllegalArgumentException | Http2Exception e) {
                // Malformed settings count as missing.
                return null;
            }
        }
    }

    ServerConnection http1(ConnectionContext context) {
        return http1.connection(context);
    }

    ServerConnection http2(ConnectionContext context) {
        return http2.connection(context);
    }

    int headerBytes() {
        return headerBytes;
    }

    IoWatchdog watchdog() {
        return watchdog;
    }

    Timeouts timeouts() {
        return timeouts;
    }

    // --- called by Helidon

    @Override
    public ServerConnection connection(ConnectionContext context) {
        return new ClientConnection(context, this);
    }

    // Helidon uses a port's only selector without inspecting the first bytes.
    @Override
    public int bytesToIdentifyConnection() {
        return 0;
    }

    @Override
    public Support supports(BufferData data) {
        return Support.SUPPORTED;
    }

    @Override
    public Set<String> supportedApplicationProtocols() {
        return Set.of();
    }
}
