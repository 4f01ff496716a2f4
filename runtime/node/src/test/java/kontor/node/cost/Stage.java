package kontor.node.cost;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.node.Businesses;
import kontor.node.Patience;
import kontor.node.TestNode;
import kontor.node.access.Caller;
import kontor.node.access.Caller.Answer;

/** A node with its default settings, and a partner that refuses to ship the orders whose id begins with {@code r}. */
final class Stage implements AutoCloseable {
    static final String WAIT = "wait=" + Patience.USUAL.toSeconds();

    /** Longer than a shard holds back a record that nobody waits for. */
    private static final Duration QUIET = Duration.ofMillis(40);

    private final HttpServer partner =
            HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    private final TestNode node;
    private final Caller caller;
    private List<String> earlierMetrics = List.of();

    Stage(Path folder, Map<String, String> store, Businesses businesses) throws IOException {
        partner.createContext("/", exchange -> {
            try (exchange) {
                boolean refuses = exchange.getRequestURI().getPath().startsWith("/ship/r");
                exchange.sendResponseHeaders(refuses ? 422 : 204, -1);
            }
        });
        partner.start();
        var conf = Files.writeString(folder.resolve("kontor.conf"), "kontor.fetch.allow = [\"127.0.0.1\"]");
        var environment = new HashMap<>(store);
        environment.put("KONTOR_CONF", conf.toString());
        node = TestNode.start(folder.resolve("data"), environment, businesses);
        caller = new Caller(node.url(), "");
        Caller.await(() -> caller.get("/health/ready").status() == 200);
    }

    void begin(Workload next) {
        next.prepare(this);
        earlierMetrics = metrics();
    }

    String partner() {
        return "http://127.0.0.1:" + partner.getAddress().getPort();
    }

    Answer post(String path, String body, String... headers) {
        var answer = caller.post(path, body, headers);
        assertThat(answer.status()).as(answer::text).isLessThan(300);
        return answer;
    }

    /** Sends a message, and waits for the end of its run. */
    Answer ask(String type, String data, String... headers) {
        var wait = Stream.of("Prefer", WAIT);
        return send(type, data, Stream.concat(wait, Stream.of(headers)).toArray(String[]::new));
    }

    Answer send(String type, String data, String... headers) {
        return post("/events", "{'type':'%s','data':%s}".formatted(type, data), headers);
    }

    /** Waits until the series that each pattern matches have grown by so much in this workload. A query would add to the costs, whereas the metrics do not. */
    void await(Map<String, Integer> growth) {
        // Reading the metrics takes the node longer than a request, so the first look should be the last.
        settle();
        Caller.await(() -> {
            var now = metrics();
            return growth.entrySet().stream()
                    .allMatch(one -> sum(now, one.getKey()) - sum(earlierMetrics, one.getKey()) >= one.getValue());
        });
    }

    private List<String> metrics() {
        return caller.get("/metrics").text().lines().toList();
    }

    private static double sum(List<String> metrics, String series) {
        return metrics.stream()
                .filter(Pattern.compile("^" + series).asPredicate())
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    /** Waits until the shards have stopped writing. */
    void settle() {
        long before;
        do {
            before = figure("store_writes_total");
            LockSupport.parkNanos(QUIET.toNanos());
        } while (figure("store_queue_writes") > 0 || figure("store_writes_total") != before);
    }

    /** A list waits until the embedded store's tables have all that is in its log. */
    void commitTables() {
        assertThat(caller.get("/runs?limit=1").status()).isEqualTo(200);
    }

    long figure(String name) {
        return Objects.requireNonNull(node.store().figures().get(name), name).longValue();
    }

    Path data() {
        return node.folder();
    }

    @Override
    public void close() {
        node.close();
        partner.stop(0);
    }
}
