package kontor.store.cassandra.cql;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Backoff;
import kontor.sdk.spi.Code;

/** Retries unanswered requests for as long as the store is open. Only for requests that are safe to repeat. */
public final class Retries {
    private static final Backoff BACKOFF = Backoff.ofMillis(50, 2_000);
    private volatile boolean closed;

    /** Sends a request until it succeeds or fails permanently. */
    public <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> request) {
        return retry(request, 0);
    }

    private <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> request, int failures) {
        if (closed) {
            return CompletableFuture.failedStage(new KontorException(Code.STORE_CLOSED, "the store is closed"));
        }
        return request.get().exceptionallyCompose(failure -> {
            var cause = Cql.failure(failure);
            return Code.CASSANDRA_UNREACHABLE.is(cause.code())
                    ? CompletableFuture.supplyAsync(() -> retry(request, failures + 1), delayed(failures))
                            .thenCompose(stage -> stage)
                    : CompletableFuture.failedStage(cause);
        });
    }

    /** Returns the delay before a retry: 50 ms for the first (0), doubling up to 2 s. */
    public static Duration delay(int failures) {
        return BACKOFF.pause(failures + 1);
    }

    private static Executor delayed(int failures) {
        return CompletableFuture.delayedExecutor(delay(failures).toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Stops retrying. */
    public void close() {
        closed = true;
    }
}
