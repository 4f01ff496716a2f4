package kontor.ingress.server;

import io.helidon.common.buffers.DataReader;
import io.helidon.common.buffers.DataWriter;
import io.helidon.common.concurrency.limits.Limit;
import io.helidon.common.socket.HelidonSocket;
import io.helidon.common.socket.PeerInfo;
import io.helidon.common.task.InterruptableTask;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.ConnectionContext;
import io.helidon.webserver.ListenerContext;
import io.helidon.webserver.ProxyProtocolData;
import io.helidon.webserver.Router;
import io.helidon.webserver.ServerConnectionException;
import io.helidon.webserver.spi.ServerConnection;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * A client's connection. It detects the protocol from the first line, and is closed when the client stays silent while
 * a request is expected. Helidon alone would never close a connection that sends nothing or half a request head.
 * Timeouts within a body are up to the body's reader.
 */
final class ClientConnection implements ServerConnection, ConnectionContext, InterruptableTask<Void> {
    private static final String HTTP2 = "PRI * HTTP/2.0";
    /** The connection that this thread serves; unbound on the thread of an HTTP/2 stream. */
    private static final ScopedValue<ClientConnection> CURRENT = ScopedValue.newInstance();

    private final ConnectionContext socket;
    private final ConnectionSelector protocols;
    private final DataReader reader = new HeaderReader(this::next);
    private final long opened = System.nanoTime();

    /** The bytes that were read to detect the protocol. They are read again as part of the request. */
    private byte @Nullable [] first;

    /** The deadline of the current request head, in {@link System#nanoTime}; null between requests. */
    private @Nullable Long headDeadline;
    /** Whether the timeouts are off, because a request is being handled or the protocol has its own. */
    private boolean unwatched;

    private boolean http10;
    private volatile boolean closed;
    private volatile @Nullable ServerConnection protocol;
    private volatile @Nullable Thread thread;

    ClientConnection(ConnectionContext socket, ConnectionSelector protocols) {
        this.socket = socket;
        this.protocols = protocols;
        this.headDeadline = opened + protocols.timeouts().head().toNanos();
    }

    // --- reading

    private byte @Nullable [] next() {
        var bytes = first;
        first = null;
        if (bytes != null) {
            return bytes;
        }
        return unwatched ? read() : headBytes();
    }

    private byte @Nullable [] headBytes() {
        var due = headDeadline;
        var left = due == null ? protocols.timeouts().idle() : Duration.ofNanos(due - System.nanoTime());
        try (var _ = protocols.watchdog().deadline(left)) {
            var bytes = read();
            if (due == null) {
                headDeadline = System.nanoTime() + protocols.timeouts().head().toNanos();
            }
            return bytes;
        }
    }

    private byte @Nullable [] read() {
        try {
            return socket.serverSocket().get();
        } catch (UncheckedIOException e) {
            throw new ServerConnectionException("the connection ended, or its client was silent for too long", e);
        }
    }

    private ServerConnection detectProtocol() {
        var head = new FirstBytes(this::headBytes, protocols.headerBytes());
        var line = head.line();
        if (line.endsWith(Http10.VERSION)) {
            http10 = true;
            first = Http10.asHttp11(head.untilEmptyLine(), socket.localPeer());
            return protocols.http1(this);
        }
        first = head.bytes();
        unwatched = line.equals(HTTP2);
        return unwatched ? protocols.http2(this) : protocols.http1(this);
    }

    // --- calls from the request handler

    /** Reports that this thread has read a request's head, so the next bytes are its body. */
    static void requestStarted() {
        if (CURRENT.isBound()) {
            CURRENT.get().unwatched = true;
        }
    }

    /** Reports that the response has been sent. The idle timeout applies until the next request. */
    static void requestFinished() {
        if (CURRENT.isBound()) {
            CURRENT.get().unwatched = false;
            CURRENT.get().headDeadline = null;
        }
    }

    /**
     * Returns the socket's writer if this thread serves an HTTP/1.0 client, else null. HTTP/1.0 has no chunked
     * encoding, so closing the connection ends the response.
     */
    static @Nullable DataWriter http10Writer() {
        return CURRENT.isBound() && CURRENT.get().http10 ? CURRENT.get().dataWriter() : null;
    }

    /** Reports that the connection was upgraded to HTTP/2. */
    void upgraded() {
        unwatched = true;
    }

    // --- called by Helidon

    @Override
    public void handle(Limit limit) throws InterruptedException {
        thread = Thread.currentThread();
        var detected = detectProtocol();
        protocol = detected;
        if (closed) {
            throw new CloseConnectionException("the server stops");
        }
        ScopedValue.where(CURRENT, this).<@Nullable Void, InterruptedException>call(() -> {
            detected.handle(limit);
            return null;
        });
    }

    @Override
    public Duration idleTime() {
        var known = protocol;
        return known == null ? Duration.ofNanos(System.nanoTime() - opened) : known.idleTime();
    }

    @Override
    public boolean canInterrupt() {
        var known = protocol;
        return known == null || (known instanceof InterruptableTask<?> task && task.canInterrupt());
    }

    @Override
    public void close(boolean interrupt) {
        closed = true;
        var known = protocol;
        var reading = thread;
        if (known != null) {
            known.close(interrupt);
        } else if (reading != null) {
            reading.interrupt();
        }
    }

    // --- delegated to the socket's context

    @Override
    public DataReader dataReader() {
        return reader;
    }

    @Override
    public DataWriter dataWriter() {
        return socket.dataWriter();
    }

    @Override
    public ListenerContext listenerContext() {
        return socket.listenerContext();
    }

    @Override
    public ExecutorService executor() {
        return socket.executor();
    }

    @Override
    public Router router() {
        return socket.router();
    }

    @Override
    public Optional<ProxyProtocolData> proxyProtocolData() {
        return socket.proxyProtocolData();
    }

    @Override
    public HelidonSocket serverSocket() {
        return socket.serverSocket();
    }

    @Override
    public PeerInfo remotePeer() {
        return socket.remotePeer();
    }

    @Override
    public PeerInfo localPeer() {
        return socket.localPeer();
    }

    @Override
    public boolean isSecure() {
        return socket.isSecure();
    }

    @Override
    public String socketId() {
        return socket.socketId();
    }

    @Override
    public String childSocketId() {
        return socket.childSocketId();
    }
}
