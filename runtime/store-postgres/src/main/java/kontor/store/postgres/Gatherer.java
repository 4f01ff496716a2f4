package kontor.store.postgres;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Answers many small questions with few requests: those that arrive during one request travel together in the next. None waits for
 * company, and none joins a request that began before it was asked.
 */
final class Gatherer<Q, A> {
    private static final int MOST = 64;

    private record Asked<Q, A>(Q question, CompletableFuture<A> answer) {}

    private final Function<List<Q>, List<A>> request;
    private final ArrayDeque<Asked<Q, A>> waiting = new ArrayDeque<>();
    private boolean isBusy;

    /** Takes a blocking request that returns the answers in the order of the questions. */
    Gatherer(Function<List<Q>, List<A>> request) {
        this.request = request;
    }

    synchronized CompletionStage<A> ask(Q question) {
        var asked = new Asked<Q, A>(question, new CompletableFuture<>());
        waiting.add(asked);
        if (!isBusy) {
            next();
        }
        return asked.answer();
    }

    private synchronized void next() {
        isBusy = !waiting.isEmpty();
        if (isBusy) {
            Thread.startVirtualThread(this::serve);
        }
    }

    private synchronized List<Asked<Q, A>> take() {
        var taken = new ArrayList<Asked<Q, A>>();
        while (taken.size() < MOST && !waiting.isEmpty()) {
            taken.add(waiting.removeFirst());
        }
        return taken;
    }

    // The next request begins before the answers are given, because a caller may go on to wait for another.
    private void serve() {
        var taken = take();
        Runnable answer = answer(taken);
        next();
        answer.run();
    }

    private Runnable answer(List<Asked<Q, A>> taken) {
        try {
            var answers =
                    request.apply(taken.stream().map(Asked::question).toList()).iterator();
            return () -> taken.forEach(asked -> asked.answer().complete(answers.next()));
        } catch (RuntimeException | Error e) {
            if (isOfAll(e)) {
                // Those that have waited meanwhile would each wait for the server again.
                synchronized (this) {
                    taken.addAll(waiting);
                    waiting.clear();
                }
            } else if (taken.size() > 1) {
                var alone = taken.stream()
                        .map(one -> answer(new ArrayList<>(List.of(one))))
                        .toList();
                return () -> alone.forEach(Runnable::run);
            }
            return () -> taken.forEach(asked -> asked.answer().completeExceptionally(e));
        }
    }

    private static boolean isOfAll(Throwable failure) {
        return failure.getCause() instanceof SQLException cause && Failures.isOutage(cause);
    }
}
