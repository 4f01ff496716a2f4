package kontor.harness.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static kontor.harness.load.Template.SLOT;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import kontor.harness.system.Time;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LoadGeneratorTest {
    private static final Template REQUEST = Template.post("/n/" + SLOT, SLOT);
    private static final int DROP = -1;

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private final List<Integer> received = new CopyOnWriteArrayList<>();

    LoadGeneratorTest() throws IOException {}

    @AfterEach
    void stop() {
        server.stop(0);
    }

    /** Sends to a server that answers the request with a number with a status, and no body. */
    private LoadGenerator generator(IntUnaryOperator status, Traffic traffic) {
        server.createContext("/", exchange -> answer(exchange, status));
        server.start();
        return new LoadGenerator(List.of(server.getAddress()), traffic);
    }

    private LoadGenerator generator(IntUnaryOperator status) {
        return generator(status, new Traffic(REQUEST::with, 200));
    }

    private void answer(HttpExchange exchange, IntUnaryOperator statuses) throws IOException {
        try (exchange) {
            var body = new String(exchange.getRequestBody().readAllBytes(), UTF_8).strip();
            received.add(Integer.valueOf(body));
            int status = exchange.getRequestURI().getPath().equals("/n/" + body)
                    ? statuses.applyAsInt(Integer.parseInt(body))
                    : 400;
            if (status != DROP) {
                exchange.sendResponseHeaders(status, -1);
            }
        }
    }

    @Test
    void eachNumberIsSentOnceAcrossLoads() {
        var generator = generator(_ -> 200);

        generator.run(Load.counted(8, 100));
        var second = generator.run(Load.counted(3, 50));

        assertThat(second.succeeded()).isEqualTo(50);
        assertThat(second.latencies().getTotalCount()).isEqualTo(50);
        assertThat(generator.succeeded()).isEqualTo(150);
        assertThat(received)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, 150).boxed().toList());
    }

    @Test
    void refusalsAndLostConnectionsAreFailuresWithoutALatency() {
        var generator = generator(number -> number % 10 == 0 ? 503 : number == 7 ? DROP : 200);

        var outcome = generator.run(Load.counted(1, 30));

        assertThat(outcome.failures()).isEqualTo(Map.of("status 503", 3L, "connection lost", 1L));
        assertThat(outcome.latencies().getTotalCount()).isEqualTo(26);
        assertThat(generator.sent()).isEqualTo(30);
    }

    @Test
    void aBalancerMovesTheConnectionsWithoutLosingARequestAndEndsTheLoad() throws IOException {
        var other = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        var balancer = new Balancer(List.of(server.getAddress()));
        var generator = generator(_ -> {
            balancer.use(List.of(other.getAddress()));
            return 200;
        });
        other.createContext(
                "/",
                exchange -> answer(exchange, number -> {
                    if (number == 9) {
                        balancer.close();
                    }
                    return 200;
                }));
        other.start();
        try {
            var outcome = generator.run(Load.closed(1, Duration.ofHours(1)), balancer);

            assertThat(outcome.failures()).isEmpty();
            assertThat(outcome.succeeded()).isEqualTo(10);
        } finally {
            other.stop(0);
        }
    }

    @Test
    void aTimelineShowsASecondWithoutResponsesAndLeavesOutTheLastSecond() {
        var timeline = new Timeline();
        IntStream.of(0, 0, 0, 2, 3)
                .forEach(second -> timeline.add(Duration.ofSeconds(second).toNanos(), 100));

        assertThat(timeline.windows(1, 1)).extracting(Timeline.Window::rate).containsExactly(3.0, 0.0, 1.0);
        assertThat(timeline.windows(2, 1)).extracting(Timeline.Window::rate).containsExactly(1.5, 0.5);
    }

    @Test
    void aWrongBodyIsAFailure() {
        var generator = generator(_ -> 200, new Traffic(REQUEST::with, 200, (number, _) -> number != 2));

        assertThat(generator.run(Load.counted(2, 5)).failures()).isEqualTo(Map.of("wrong body", 1L));
    }

    @Test
    void aRequestLargerThanTheSocketsBufferIsSentWhole() {
        var large = Template.post("/n/" + SLOT, " ".repeat(8 << 20) + SLOT);
        var generator = generator(_ -> 200, new Traffic(large::with, 200));

        assertThat(generator.run(Load.counted(1, 2)).succeeded()).isEqualTo(2);
    }

    @Test
    void aStallCountsForEveryRequestThatWasDueDuringIt() {
        var generator = generator(number -> {
            Time.pause(Duration.ofMillis(number == 0 ? 400 : 0));
            return 200;
        });

        // All hundred are due within 100 ms; the server answers 99 of them at once.
        var outcome = generator.run(Load.open(1, Duration.ofMillis(100), 1_000));

        assertThat(outcome.latencies().getTotalCount()).isEqualTo(100);
        assertThat(outcome.millis(1)).isGreaterThan(290);
    }

    @Test
    void anOpenLoadSendsNoRequestBeforeItIsDue() {
        long began = System.nanoTime();
        var arrivals = new CopyOnWriteArrayList<Double>();
        var generator = generator(_ -> {
            arrivals.add(Time.secondsSince(began));
            return 200;
        });

        generator.run(Load.open(4, Duration.ofMillis(600), 5));

        assertThat(arrivals).hasSize(3);
        assertThat(arrivals.getLast()).isGreaterThanOrEqualTo(0.4);
    }

    @Test
    void aLoadEndsWhenItsServerIsGone() {
        var generator = generator(number -> {
            if (number == 5) {
                Thread.startVirtualThread(() -> server.stop(0));
            }
            return 200;
        });

        assertThat(generator.run(Load.closed(2, Duration.ofDays(1))).succeeded())
                .isPositive();
    }
}
