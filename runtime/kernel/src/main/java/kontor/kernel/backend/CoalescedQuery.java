package kontor.kernel.backend;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A query that concurrent callers share. At most one execution is in progress. Callers that arrive during it get the
 * result of the next one, so no result is older than its call.
 */
public final class CoalescedQuery<T> {
    private final Supplier<CompletionStage<T>> query;
    private boolean busy;
    private @Nullable CompletableFuture<T> next;

    public CoalescedQuery(Supplier<CompletionStage<T>> query) {
        this.query = query;
    }

    public CompletionStage<T> get() {
        CompletableFuture<T> result;
        synchronized (this) {
            result = next == null ? new CompletableFuture<>() : next;
            next = result;
            if (busy) {
                return result.minimalCompletionStage();
            }
            busy = true;
        }
        runNext();
        return result.minimalCompletionStage();
    }

    private void runNext() {
        CompletableFuture<T> current;
        synchronized (this) {
            if (next == null) {
                busy = false;
                return;
            }
            current = next;
            next = null;
        }
        CompletionStage<T> response;
        try {
            response = query.get();
        } catch (RuntimeException e) {
            response = CompletableFuture.failedStage(e);
        }
        response.whenComplete((answer, failure) -> {
            if (failure == null) {
                current.complete(answer);
            } else {
                current.completeExceptionally(failure);
            }
            runNext();
        });
    }
}
