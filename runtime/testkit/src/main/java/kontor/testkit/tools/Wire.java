package kontor.testkit.tools;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToIntFunction;

/**
 * Forwards a port's connections to another port while a gate is open. Bytes that arrive while it is closed are held
 * until it opens, as in a network outage shorter than TCP's timeout.
 */
public final class Wire implements AutoCloseable {
    private final ServerSocket server;
    private final int target;
    private final ToIntFunction<Socket> origin;
    private final Gate gate;
    private final List<Closeable> open = new CopyOnWriteArrayList<>();
    private final LongAdder roundTrips = new LongAdder();

    private record Connection(int origin, AtomicBoolean isUnanswered) {}

    /** Whether bytes pass. */
    public interface Gate {
        /**
         * Whether they pass now.
         *
         * @param origin the initiator of the connection
         * @param forth whether the bytes travel away from the initiator
         */
        boolean isOpen(int origin, boolean forth);

        /** How long bytes take. Those behind them travel meanwhile, so a delay does not limit the throughput. */
        default Duration delay(boolean forth) {
            return Duration.ZERO;
        }

        /** Whether the connection is closed in place of passing these bytes on. */
        default boolean cutsAt(boolean forth, byte[] bytes, int count) {
            return false;
        }
    }

    /** Listens on a free loopback port; {@code origin} identifies the initiator of a connection. */
    public Wire(int target, ToIntFunction<Socket> origin, Gate gate) throws IOException {
        this(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), target, origin, gate);
    }

    /** The same at an address. */
    public Wire(InetSocketAddress at, int target, ToIntFunction<Socket> origin, Gate gate) throws IOException {
        this.target = target;
        this.origin = origin;
        this.gate = gate;
        this.server = new ServerSocket(at.getPort(), 50, at.getAddress());
        Thread.startVirtualThread(this::accept);
    }

    /** The port on which it listens. */
    public int port() {
        return server.getLocalPort();
    }

    /** How often the target has begun to answer, on all connections. Requests that are sent before the first is answered count once. */
    public long roundTrips() {
        return roundTrips.sum();
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                var client = server.accept();
                // Finding the origin reads /proc, for seconds on a busy machine. On a virtual thread that would stall
                // all wires.
                Thread.ofPlatform().daemon().start(() -> connect(client));
            } catch (IOException e) {
                if (!server.isClosed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private void connect(Socket client) {
        try {
            var connection = new Connection(origin.applyAsInt(client), new AtomicBoolean());
            var behind = new Socket(InetAddress.getLoopbackAddress(), target);
            client.setTcpNoDelay(true);
            behind.setTcpNoDelay(true);
            open.add(client);
            open.add(behind);
            pump(client, behind, connection, true);
            pump(behind, client, connection, false);
        } catch (IOException e) {
            // Nothing listens at the target, so the client sees the connection close.
            close(client);
        }
    }

    private void pump(Socket source, Socket sink, Connection connection, boolean forth) throws IOException {
        var in = source.getInputStream();
        var out = sink.getOutputStream();
        // A virtual thread is woken through two others, for each packet.
        Thread.ofPlatform().daemon().start(() -> {
            try (var line = new DelayLine(out)) {
                copy(in, line, connection, forth);
            } catch (IOException e) {
                // One side is gone; so is the other.
            }
            close(source);
            close(sink);
        });
    }

    private void copy(InputStream in, DelayLine line, Connection connection, boolean forth) throws IOException {
        var buffer = new byte[64 * 1024];
        int count;
        while ((count = in.read(buffer)) >= 0 && !gate.cutsAt(forth, buffer, count)) {
            while (!gate.isOpen(connection.origin(), forth) && !server.isClosed()) {
                LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
            }
            if (connection.isUnanswered().getAndSet(forth) && !forth) {
                roundTrips.increment();
            }
            line.write(buffer, count, gate.delay(forth));
        }
    }

    private void close(Closeable socket) {
        open.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Closes the connections that are open. New ones are accepted. */
    public void sever() {
        open.forEach(this::close);
    }

    @Override
    public void close() {
        close(server);
        sever();
    }
}
