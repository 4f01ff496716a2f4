package kontor.kernel.backend;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import kontor.kernel.port.Futures;
import org.jspecify.annotations.Nullable;

/**
 * Lets concurrent callers share requests. A round sends the questions that wait, and those that arrive meanwhile form the next round. So a
 * lone caller waits for nobody, rounds grow with the load, and no answer is older than its question. The callers of a round continue
 * together, and so meet again in the round of their next step.
 *
 * @param <Q> a question
 * @param <A> its answer
 */
public final class Coalescer<Q, A> {
    private final Server<Q, A> server;
    private final Executor executor;
    private final ArrayDeque<Call<Q, A>> waiting = new ArrayDeque<>();
    private boolean isBusy;

    /** The side that answers, and how it is to be asked. */
    @FunctionalInterface
    public interface Server<Q, A> {
        /** Sends one request, and returns the answers in the order of the questions. It may block the executor's thread. */
        CompletionStage<List<A>> request(List<Q> questions);

        /** The most questions of one round. */
        default int roundSize() {
            return Integer.MAX_VALUE;
        }

        /** Divides the calls of a round into those of each request. */
        default List<List<Call<Q, A>>> pack(List<Call<Q, A>> round) {
            return List.of(round);
        }

        default Blame blame(Throwable failure) {
            return Blame.REQUEST;
        }

        /** Returns when the next round may begin, given when this one has all its answers. */
        default CompletionStage<?> limit(CompletableFuture<@Nullable Void> answered) {
            return answered;
        }
    }

    /** The calls that a failed request fails. */
    public enum Blame {
        /** One of its questions may be at fault, so each is asked again alone. They must be safe to repeat. */
        QUESTION,
        REQUEST,
        /** Also the calls that wait for the next round, which would each wait for the server again. */
        SERVER
    }

    /** A question on its way. */
    public static final class Call<Q, A> {
        private final Q question;
        private final CompletableFuture<A> received = new CompletableFuture<>();
        private final CompletableFuture<A> given = new CompletableFuture<>();

        private Call(Q question) {
            this.question = question;
        }

        public Q question() {
            return question;
        }

        private void release() {
            var _ = received.whenComplete((answer, failure) -> {
                var _ = failure == null ? given.complete(answer) : given.completeExceptionally(failure);
            });
        }
    }

    /** Creates a coalescer whose rounds begin on the executor. */
    public Coalescer(Executor executor, Server<Q, A> server) {
        this.executor = executor;
        this.server = server;
    }

    public CompletionStage<A> ask(Q question) {
        return askAll(List.of(question)).getFirst();
    }

    /** Asks several questions in the same round, if that is large enough. */
    public List<CompletableFuture<A>> askAll(Collection<Q> questions) {
        var calls = questions.stream().map(Call<Q, A>::new).toList();
        boolean wasIdle;
        synchronized (this) {
            waiting.addAll(calls);
            wasIdle = !isBusy;
            isBusy = true;
        }
        if (wasIdle) {
            executor.execute(this::beginRound);
        }
        return calls.stream().map(call -> call.given).toList();
    }

    private synchronized List<Call<Q, A>> take(int most) {
        var taken = new ArrayList<Call<Q, A>>();
        while (taken.size() < most && !waiting.isEmpty()) {
            taken.add(waiting.removeFirst());
        }
        return taken;
    }

    private void beginRound() {
        var round = take(server.roundSize());
        var answered = CompletableFuture.allOf(
                round.stream().map(call -> call.received).toArray(CompletableFuture[]::new));
        server.limit(answered).whenComplete((_, _) -> endRound(round));
        try {
            if (!round.isEmpty()) {
                server.pack(round).forEach(this::send);
            }
        } catch (RuntimeException e) {
            round.forEach(call -> call.received.completeExceptionally(e));
        }
    }

    // The next round begins before the answers are given, because a caller may go on to wait for another.
    private void endRound(List<Call<Q, A>> round) {
        boolean hasMore;
        synchronized (this) {
            hasMore = !waiting.isEmpty();
            isBusy = hasMore;
        }
        if (hasMore) {
            executor.execute(this::beginRound);
        }
        round.forEach(Call::release);
    }

    private void send(List<Call<Q, A>> calls) {
        CompletableFuture.completedStage(calls.stream().map(Call::question).toList())
                .thenCompose(server::request)
                .thenAccept(answers -> {
                    for (int i = 0; i < calls.size(); i++) {
                        calls.get(i).received.complete(answers.get(i));
                    }
                })
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        failed(calls, Futures.cause(failure));
                    }
                });
    }

    private void failed(List<Call<Q, A>> calls, Throwable failure) {
        var blame = server.blame(failure);
        if (blame == Blame.QUESTION && calls.size() > 1) {
            calls.forEach(call -> send(List.of(call)));
            return;
        }
        var others = blame == Blame.SERVER ? take(Integer.MAX_VALUE) : List.<Call<Q, A>>of();
        calls.forEach(call -> call.received.completeExceptionally(failure));
        others.forEach(call -> call.given.completeExceptionally(failure));
    }
}
