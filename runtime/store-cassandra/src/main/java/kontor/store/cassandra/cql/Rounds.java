package kontor.store.cassandra.cql;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lets the work of many callers share requests. A round sends all that waits; work that arrives meanwhile forms the next
 * round. So a lone caller waits for nobody, rounds grow with the load, and no request is older than its call. The callers
 * of a round continue together, and so meet again in the round of their next step.
 *
 * @param <T> a piece of work
 */
public final class Rounds<T> {
    /** A round that takes longer, as with a frozen server, holds up neither the next nor its callers that have an answer. */
    static final Duration PATIENCE = Duration.ofMillis(100);

    private final Function<List<Call<T>>, List<List<Call<T>>>> packing;
    private final Function<List<T>, CompletionStage<Void>> request;
    private final Duration patience;
    private Round<T> next = new Round<>();
    private boolean busy;

    /** A piece of work, and its outcome. */
    record Call<T>(T work, CompletableFuture<Void> done) {}

    private static final class Round<T> {
        final List<Call<T>> calls = new ArrayList<>();
        final CompletableFuture<Void> over = new CompletableFuture<>();
    }

    /**
     * @param packing divides the calls of a round into those of each request
     * @param request sends one request; a piece that shares it must be safe to repeat
     */
    Rounds(
            Function<List<Call<T>>, List<List<Call<T>>>> packing,
            Function<List<T>, CompletionStage<Void>> request,
            Duration patience) {
        this.packing = packing;
        this.request = request;
        this.patience = patience;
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
        var calls = pieces.stream()
                .map(piece -> new Call<>(piece, new CompletableFuture<>()))
                .toList();
        Round<T> round;
        boolean idle;
        synchronized (this) {
            round = next;
            round.calls.addAll(calls);
            idle = !busy;
            busy = true;
        }
        if (idle) {
            // Behind the other callers that the same round has woken.
            Cql.CALLBACKS.execute(this::sendNext);
        }
        return Cql.onVirtualThread(round.over.thenCompose(_ -> ended(calls)));
    }

    private void sendNext() {
        Round<T> round;
        synchronized (this) {
            round = next;
            busy = !round.calls.isEmpty();
            if (!busy) {
                return;
            }
            next = new Round<>();
        }
        var _ = ended(round.calls)
                .completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
                .whenCompleteAsync(
                        (_, _) -> {
                            round.over.complete(null);
                            sendNext();
                        },
                        Cql.CALLBACKS);
        packing.apply(round.calls).forEach(this::request);
    }

    private void request(List<Call<T>> calls) {
        CompletableFuture.completedStage(calls.stream().map(Call::work).toList())
                .thenCompose(request)
                .whenComplete((_, failure) -> {
                    if (failure == null) {
                        calls.forEach(call -> call.done().complete(null));
                    } else if (calls.size() > 1 && Cql.mayBeCausedByContent(failure)) {
                        // One caller's fault must not fail the others.
                        calls.forEach(call -> request(List.of(call)));
                    } else {
                        calls.forEach(call -> call.done().completeExceptionally(failure));
                    }
                });
    }

    private static <T> CompletableFuture<Void> ended(List<Call<T>> calls) {
        return CompletableFuture.allOf(calls.stream().map(Call::done).toArray(CompletableFuture[]::new));
    }
}
