package kontor.store.cassandra;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import kontor.sdk.KontorException;

/** Asks again what was not answered, as long as the store is open; for what may be done twice. */
final class Retries {
    private static final long FIRST_MILLIS = 50;
    private static final long MAX_MILLIS = 2_000;
    private static final int DOUBLINGS = 10;
    private volatile boolean closed;

    /** Asks until it is answered or refused. */
    <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> request) {
        return retry(request, 0);
    }

    private <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> request, int failures) {
        if (closed) {
            return CompletableFuture.failedStage(new KontorException("KON-3010", "the store is closed"));
        }
        return request.get().exceptionallyCompose(failure -> {
            var cause = Cql.failure(failure);
            return cause.code().equals(Cql.UNREACHABLE)
                    ? CompletableFuture.supplyAsync(() -> retry(request, failures + 1), delayed(failures))
                            .thenCompose(stage -> stage)
                    : CompletableFuture.failedStage(cause);
        });
    }

    /** How long is waited after so many failures. */
    static Duration delay(int failures) {
        return Duration.ofMillis(Math.min(MAX_MILLIS, FIRST_MILLIS << Math.min(failures, DOUBLINGS)));
    }

    private static Executor delayed(int failures) {
        return CompletableFuture.delayedExecutor(delay(failures).toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Asks nothing again from now on. */
    void close() {
        closed = true;
    }
}
