package kontor.harness.workload;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import kontor.harness.system.BenchException;
import kontor.harness.system.Time;

/** A server on the loopback address that serves some calls at a time, by default five in 20 ms each, and queues the others. */
final class Partner implements AutoCloseable {
    static final String HOST = "127.0.0.1";
    /** The setting that lets a node call it. */
    static final String ALLOWED = "kontor.fetch.allow = [\"" + HOST + "\"]\n";

    static final int CALLS_AT_ONCE = 5;
    private static final Duration CALL = Duration.ofMillis(20);
    private static final int CONNECTIONS = 4096;
    private static final int NO_CONTENT = 204;

    private final HttpServer server = listen();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Semaphore places;
    private final Map<String, Integer> servedByPath = new ConcurrentHashMap<>();
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger mostOpen = new AtomicInteger();
    private final AtomicLong lastEnd = new AtomicLong(System.nanoTime());
    private volatile Duration callTime;

    Partner() {
        this(CALLS_AT_ONCE, CALL);
    }

    Partner(int callsAtOnce, Duration callTime) {
        this.places = new Semaphore(callsAtOnce, true);
        this.callTime = callTime;
        server.createContext("/", this::serve);
        server.setExecutor(threads);
        server.start();
    }

    /** A server on a free port, which is not started yet. */
    static HttpServer listen() {
        // By default it closes a connection after its call if 200 others are idle.
        System.setProperty("sun.net.httpserver.maxIdleConnections", Integer.toString(CONNECTIONS));
        System.setProperty("sun.net.httpserver.nodelay", "true");
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(HOST), 0), CONNECTIONS);
        } catch (IOException e) {
            throw BenchException.failed("the partner cannot listen on the loopback address", e);
        }
    }

    static String url(HttpServer server) {
        return "http://" + HOST + ":" + server.getAddress().getPort();
    }

    /** The seconds that so many calls take if the partner is never idle. */
    static double secondsFor(long calls) {
        return Math.ceilDiv(calls, CALLS_AT_ONCE) * CALL.toMillis() / 1e3;
    }

    // A call counts as ended before it is answered, because its caller may make the next one at once.
    private void serve(HttpExchange exchange) throws IOException {
        try (exchange) {
            mostOpen.accumulateAndGet(open.incrementAndGet(), Math::max);
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            places.acquireUninterruptibly();
            Time.pause(callTime);
            places.release();
            open.decrementAndGet();
            lastEnd.accumulateAndGet(System.nanoTime(), Math::max);
            servedByPath.merge(exchange.getRequestURI().getPath(), 1, Integer::sum);
            exchange.sendResponseHeaders(NO_CONTENT, -1);
        }
    }

    /** Answers all further calls at once. */
    void recover() {
        callTime = Duration.ZERO;
    }

    /** The address of the call with a number. */
    String url(long call) {
        return url(server) + "/" + call;
    }

    /** The number of different calls that were served. */
    long served() {
        return servedByPath.size();
    }

    long servedOnce() {
        return servedByPath.values().stream().filter(times -> times == 1).count();
    }

    /** The most calls that were served or queued at one time. */
    int mostAtOnce() {
        return mostOpen.get();
    }

    /** The seconds from a value of {@link System#nanoTime} to the end of the last call. */
    double secondsToLastCall(long began) {
        return (lastEnd.get() - began) / 1e9;
    }

    @Override
    public void close() {
        server.stop(0);
        threads.close();
    }
}
