package kontor.ingress.routes.live;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.ingress.http.Reply;

/** A request's place at a live query. It is taken before the response begins, because the first result decides its status. */
final class Subscription implements AutoCloseable {
    /** A response whose connection fails is never streamed, and nothing reports that. */
    private static final Duration UNCLAIMED = Duration.ofSeconds(30);

    private final LiveQueries queries;
    private final LiveQueries.Reader reader;
    private final Semaphore evaluated = new Semaphore(0);
    private final CompletableFuture<Boolean> claimed = new CompletableFuture<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile Runnable wake = evaluated::release;

    Subscription(LiveQueries queries, LiveRead read, Evaluation evaluation) {
        this.queries = queries;
        this.reader = queries.join(read, evaluation, () -> wake.run());
    }

    /** Waits for the first response. */
    Reply first() {
        var first = reader.query().replyAfter(reader.joinedAt());
        while (first.isEmpty()) {
            evaluated.acquireUninterruptibly();
            first = reader.query().replyAfter(reader.joinedAt());
        }
        var _ = claimed.completeOnTimeout(false, UNCLAIMED.toNanos(), TimeUnit.NANOSECONDS)
                .thenAccept(isClaimed -> {
                    if (!isClaimed) {
                        close();
                    }
                });
        return first.get();
    }

    /** Wakes a stream after each further evaluation. Returns false if the place has been given up. */
    boolean claim(Runnable stream) {
        wake = stream;
        return claimed.complete(true);
    }

    /** Returns the last response, once there is one that includes all writes before this subscription. */
    Optional<LiveQuery.Result> latest() {
        return Optional.of(reader.query().latest()).filter(result -> result.number() > reader.joinedAt());
    }

    LiveQuery.Result newest() {
        return reader.query().result();
    }

    @Override
    public void close() {
        if (!isClosed.getAndSet(true)) {
            claimed.complete(false);
            queries.leave(reader);
        }
    }
}
