package kontor.kernel.backend;

import java.util.Collections;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * A query that concurrent callers share. At most one execution is in progress. Callers that arrive during it get the
 * result of the next one, so no result is older than its call.
 */
public final class CoalescedQuery<T> {
    private final Coalescer<Boolean, T> rounds;

    public CoalescedQuery(Supplier<CompletionStage<T>> query) {
        this.rounds = new Coalescer<>(
                Runnable::run, callers -> query.get().thenApply(result -> Collections.nCopies(callers.size(), result)));
    }

    public CompletionStage<T> get() {
        return rounds.ask(true);
    }
}
