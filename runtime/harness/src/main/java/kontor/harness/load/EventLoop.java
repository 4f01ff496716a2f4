package kontor.harness.load;

import java.io.Closeable;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongFunction;
import org.HdrHistogram.Histogram;

/**
 * One load on one selector. In an open load a latency counts from the time at which its request was due, not from the time at
 * which a connection was free for it: a server that stalls cannot hide the requests that it has held up (coordinated omission).
 */
final class EventLoop implements Closeable {
    private static final long TIMEOUT = Duration.ofSeconds(90).toNanos();
    private static final long LEAST_OVERTIME = Duration.ofSeconds(10).toNanos();
    private static final long TICK_MILLIS = 100;

    private final Balancer balancer;
    private final Traffic traffic;
    private final Load load;
    private final long firstNumber;
    private final Selector selector = Selector.open();
    private final ByteBuffer input = ByteBuffer.allocateDirect(64 << 10);
    private final Deque<Connection> idle = new ArrayDeque<>();
    private final Histogram latencies = new Histogram(3);
    private final Map<String, Long> failures = new TreeMap<>();
    private final Map<InetSocketAddress, LongFunction<byte[]>> byServer = new HashMap<>();
    private long began;
    private long lastResponse;
    private long sent;
    private long succeeded;
    private int busy;

    private final class Connection {
        final int index;
        final InetSocketAddress server;
        final LongFunction<byte[]> requests;
        final SocketChannel channel;
        final SelectionKey key;
        final Response response = new Response();
        ByteBuffer output = ByteBuffer.allocate(0);
        long number = -1;
        long since;

        Connection(int index) throws IOException {
            this.index = index;
            server = balancer.serverOf(index);
            requests = byServer.computeIfAbsent(server, traffic.forServer());
            channel = SocketChannel.open(server);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            key = channel.configureBlocking(false).register(selector, SelectionKey.OP_READ, this);
        }
    }

    EventLoop(Balancer balancer, Traffic traffic, Load load, long firstNumber) throws IOException {
        this.balancer = balancer;
        this.traffic = traffic;
        this.load = load;
        this.firstNumber = firstNumber;
    }

    long sent() {
        return sent;
    }

    Outcome run() throws IOException {
        for (int i = 0; i < load.connections(); i++) {
            idle.add(new Connection(i));
        }
        var threads = ManagementFactory.getThreadMXBean();
        long processor = threads.getCurrentThreadCpuTime();
        began = System.nanoTime();
        lastResponse = began;
        var pacer = Thread.ofPlatform().name("pacer").daemon().unstarted(this::pace);
        if (load.isOpen()) {
            pacer.start();
        }
        try {
            exchange();
        } finally {
            pacer.interrupt();
        }
        long ended = System.nanoTime();
        for (long unsent = sent; isOverdue(unsent, ended); unsent++) {
            latencies.recordValue(Math.max(0, ended - began - load.due(unsent)) / 1_000);
            fail("never sent");
        }
        long elapsed = Math.max(
                ended - began,
                load.isOpen() && !balancer.isClosed() ? load.duration().toNanos() : 1);
        return new Outcome(
                succeeded, failures, elapsed / 1e9, latencies, (threads.getCurrentThreadCpuTime() - processor) / 1e9);
    }

    private boolean isOverdue(long request, long now) {
        return load.isOpen()
                && request < load.limit()
                && (!balancer.isClosed() || now - began - load.due(request) > LEAST_OVERTIME);
    }

    private void exchange() throws IOException {
        while (true) {
            sendWhatIsDue();
            if (busy == 0 && (idle.isEmpty() || !hasMore(System.nanoTime()))) {
                return;
            }
            selector.select(this::ready, TICK_MILLIS);
            if (busy > 0 && System.nanoTime() - lastResponse > TIMEOUT) {
                failures.put("no response", (long) busy);
                return;
            }
        }
    }

    // An open load that has fallen behind may catch up for as long again.
    private boolean hasMore(long now) {
        long duration = load.duration().toNanos();
        long overtime = load.isOpen() ? Math.max(duration, LEAST_OVERTIME) : 0;
        return !balancer.isClosed() && sent < load.limit() && now - began < duration + overtime;
    }

    private void sendWhatIsDue() {
        while (!idle.isEmpty()) {
            long now = System.nanoTime();
            long due = load.isOpen() ? began + load.due(sent) : now;
            if (!hasMore(now) || due - now > 0) {
                return;
            }
            if (!idle.element().server.equals(balancer.serverOf(idle.element().index))) {
                replace(idle.element());
                continue;
            }
            if (busy++ == 0) {
                lastResponse = now;
            }
            var connection = idle.remove();
            connection.number = firstNumber + sent++;
            connection.since = due;
            connection.output = ByteBuffer.wrap(connection.requests.apply(connection.number));
            try {
                write(connection);
            } catch (IOException e) {
                replace(connection);
            }
        }
    }

    // A selector waits whole milliseconds, which would count as latency.
    private void pace() {
        for (long request = 0; request < load.limit(); request++) {
            for (long wait; (wait = began + load.due(request) - System.nanoTime()) > 0; ) {
                LockSupport.parkNanos(wait);
                if (Thread.currentThread().isInterrupted()) {
                    return;
                }
            }
            selector.wakeup();
        }
    }

    private void ready(SelectionKey key) {
        var connection = (Connection) key.attachment();
        try {
            if (key.isWritable()) {
                write(connection);
            }
            if (key.isReadable()) {
                read(connection);
            }
        } catch (IOException e) {
            replace(connection);
        }
    }

    private void write(Connection connection) throws IOException {
        connection.channel.write(connection.output);
        connection.key.interestOps(
                SelectionKey.OP_READ | (connection.output.hasRemaining() ? SelectionKey.OP_WRITE : 0));
    }

    private void read(Connection connection) throws IOException {
        if (connection.channel.read(input.clear()) < 0 || connection.number < 0) {
            replace(connection);
        } else if (connection.response.add(input.flip())) {
            lastResponse = System.nanoTime();
            judge(connection);
            connection.number = -1;
            busy--;
            connection.response.clear();
            if (connection.response.closes()) {
                replace(connection);
            } else {
                idle.add(connection);
            }
        }
    }

    private void judge(Connection connection) throws IOException {
        int status = connection.response.status();
        var expected = traffic.body();
        if (status != traffic.status()) {
            fail("status " + status);
        } else if (expected != null && !expected.test(connection.number, connection.response.body())) {
            fail("wrong body");
        } else {
            succeeded++;
            long micros = (lastResponse - connection.since) / 1_000;
            latencies.recordValue(micros);
            balancer.timeline().add(lastResponse - began, micros);
        }
    }

    private void replace(Connection connection) {
        idle.remove(connection);
        if (connection.number >= 0) {
            busy--;
            fail("connection lost");
        }
        try {
            connection.channel.close();
            idle.add(new Connection(connection.index));
        } catch (IOException e) {
            // The server is gone. The load ends with its last connection.
        }
    }

    private void fail(String reason) {
        failures.merge(reason, 1L, Long::sum);
    }

    @Override
    public void close() throws IOException {
        for (var key : List.copyOf(selector.keys())) {
            key.channel().close();
        }
        selector.close();
    }
}
