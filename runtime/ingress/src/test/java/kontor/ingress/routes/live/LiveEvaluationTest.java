package kontor.ingress.routes.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.sdk.spi.Code;
import org.junit.jupiter.api.Test;

class LiveEvaluationTest {
    private static final int TOPIC = 7;
    private static final int MAX_BYTES = 1_000;

    private final List<Consumer<Set<Integer>>> listeners = new ArrayList<>();
    private final LiveQueries queries = new LiveQueries(
            listener -> {
                listeners.add(listener);
                return () -> listeners.remove(listener);
            },
            MAX_BYTES);

    /** Each evaluation takes the next of these. */
    private final BlockingQueue<Reply> replies = new LinkedBlockingQueue<>();

    private static <T> T take(BlockingQueue<T> queue) {
        try {
            return Objects.requireNonNull(queue.poll(1, TimeUnit.MINUTES));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private LiveQueries.Reader join(String key) {
        return queries.join(new LiveRead(List.of(key), Set.of(TOPIC)), _ -> take(replies), new Semaphore(0)::release);
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (!condition.getAsBoolean()) {
            assertThat(end - System.nanoTime()).as("the time left").isPositive();
            LockSupport.parkNanos(1_000_000);
        }
    }

    private String answer(LiveQueries.Reader reader, Reply... next) {
        long wanted = reader.query().result().number() + next.length;
        replies.addAll(List.of(next));
        await(() -> reader.query().result().number() == wanted);
        return new String(reader.query().result().body(), StandardCharsets.UTF_8);
    }

    private static Reply text(String body) {
        return Reply.text(200, Reply.JSON, body);
    }

    @Test
    void theChangesDuringAnEvaluationCauseOneMore() {
        var reader = join("a");
        await(() -> queries.evaluations() == 1);
        IntStream.range(0, 100).forEach(_ -> listeners.getFirst().accept(Set.of(TOPIC)));

        assertThat(answer(reader, text("old"), text("new"))).isEqualTo("new");
        assertThat(queries.evaluations()).isEqualTo(2);
        queries.leave(reader);
    }

    @Test
    void aReaderThatJoinsACurrentQueryTakesItsResult() {
        var reader = join("a");
        var reply = text("shared");
        answer(reader, reply);

        try (var joined = new Subscription(queries, reader.query().read(), _ -> text("own"))) {
            assertThat(joined.first()).isSameAs(reply);
        }
        assertThat(queries.evaluations()).isEqualTo(1);
        queries.leave(reader);
    }

    @Test
    void aFirstResultTakesATurnAndReportsAnUnavailableStore() {
        var read = new LiveRead(List.of("a"), Set.of(TOPIC));
        try (var first = new Subscription(queries, read, _ -> Problems.of(Code.NODE_UNAVAILABLE, "down"))) {
            assertThat(first.first().status()).isEqualTo(503);
            assertThat(queries.evaluations()).isPositive();
        }
        assertThat(queries.distinct()).isZero();
    }

    @Test
    void anUnavailableStoreIsAskedAgainWithoutTellingTheReaders() {
        var reader = join("a");

        assertThat(answer(reader, Problems.of(Code.NODE_UNAVAILABLE, "down"), text("back")))
                .isEqualTo("back");
        queries.leave(reader);
    }

    @Test
    void aResultThatDoesNotFitIntoTheMemoryEndsOnlyItsOwnQuery() {
        var small = join("small");
        answer(small, text("s".repeat(600)));
        var large = join("large");

        assertThat(answer(large, text("l".repeat(600)))).contains("KON-1508");
        assertThat(small.query().result().status()).isEqualTo(200);

        queries.leave(small);
        queries.leave(large);
        await(() -> queries.bytes() == 0);
        assertThat(listeners).isEmpty();
        assertThat(queries.distinct()).isZero();
    }
}
