package kontor.store.cassandra.cql;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import kontor.kernel.backend.Coalescer;
import kontor.kernel.backend.Coalescer.Blame;
import kontor.kernel.backend.Coalescer.Call;
import org.jspecify.annotations.Nullable;

/**
 * Lets the work of many callers share requests to Cassandra, through a {@link Coalescer}.
 *
 * @param <T> a piece of work
 */
public final class Rounds<T> {
    /** A round that takes longer, as with a frozen server, holds up neither the next nor its callers that have an answer. */
    static final Duration PATIENCE = Duration.ofMillis(100);

    private final Coalescer<T, T> rounds;

    /**
     * @param packing divides the calls of a round into those of each request
     * @param request sends one request; a piece that shares it must be safe to repeat
     */
    Rounds(
            Function<List<Call<T, T>>, List<List<Call<T, T>>>> packing,
            Function<List<T>, CompletionStage<Void>> request,
            Duration patience) {
        this.rounds = new Coalescer<>(Cql.CALLBACKS, new Coalescer.Server<>() {
            @Override
            public CompletionStage<List<T>> request(List<T> pieces) {
                return request.apply(pieces).thenApply(_ -> pieces);
            }

            @Override
            public List<List<Call<T, T>>> pack(List<Call<T, T>> round) {
                return packing.apply(round);
            }

            @Override
            public Blame blame(Throwable failure) {
                return Cql.mayBeCausedByContent(failure) ? Blame.QUESTION : Blame.REQUEST;
            }

            @Override
            public CompletionStage<?> limit(CompletableFuture<@Nullable Void> answered) {
                return answered.completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS);
            }
        });
    }

    /** Returns rounds that only start their tasks together, each once. */
    public static Rounds<Supplier<CompletionStage<Void>>> ofTasks() {
        return new Rounds<>(
                calls -> calls.stream().map(List::of).toList(),
                one -> one.getFirst().get(),
                PATIENCE);
    }

    /** Sends these pieces in one round. Completes when all have ended, on a thread of its own. */
    public CompletionStage<Void> send(Collection<T> pieces) {
        return Cql.onVirtualThread(CompletableFuture.allOf(rounds.askAll(pieces).toArray(CompletableFuture[]::new)));
    }
}
