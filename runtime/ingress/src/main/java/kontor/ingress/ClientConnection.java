package kontor.ingress;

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
 * A client's connection: its first line tells the protocol, and it ends when the client is silent where a request is due.
 * Left to itself, the server keeps connections that say nothing, or half of a request's head, for ever. Silence within a
 * body is the business of whoever reads the body.
 */
final class ClientConnection implements ServerConnection, ConnectionContext, InterruptableTask<Void> {
    private static final String HTTP2 = "PRI * HTTP/2.0";
    /** The connection that this thread serves; unbound where a stream of HTTP/2 is answered. */
    private static final ScopedValue<ClientConnection> CURRENT = ScopedValue.newInstance();

    private final ConnectionContext socket;
    private final ConnectionSelector protocols;
    private final DataReader reader = new HeaderReader(this::next);
    private final long opened = System.nanoTime();

    /** The bytes that told the protocol, which are read again as part of the request. */
    private byte @Nullable [] first;

    /** Until when the head of a request must be complete; null while none has begun. */
    private @Nullable Long headDeadline;
    /** Whether a request is being answered, or the protocol has its own way with silence. */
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

    // --- what comes in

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

    // --- what those tell who answer

    /** Says that this thread has read the head of a request: what comes next is its body. */
    static void requestStarted() {
        if (CURRENT.isBound()) {
            CURRENT.get().unwatched = true;
        }
    }

    /** Says that the request has been answered. The next one may take its time. */
    static void requestFinished() {
        if (CURRENT.isBound()) {
            CURRENT.get().unwatched = false;
            CURRENT.get().headDeadline = null;
        }
    }

    /** Whether this thread answers a client that knows no chunks: the end of the connection is the end of the answer. */
    static @Nullable DataWriter http10Writer() {
        return CURRENT.isBound() && CURRENT.get().http10 ? CURRENT.get().dataWriter() : null;
    }

    /** Says that the connection has become one of HTTP/2. */
    void upgraded() {
        unwatched = true;
    }

    // --- the server's side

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

    // --- the rest is as it was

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
