package kontor.store.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import kontor.kernel.backend.Coalescer;

/**
 * A statement that answers many small questions at once.
 *
 * @param statement blocks, and returns the answers in the order of the questions
 */
record Gatherer<Q, A>(Function<List<Q>, List<A>> statement) implements Coalescer.Server<Q, A> {
    private static final int MOST = 64;

    static <Q, A> Coalescer<Q, A> of(Function<List<Q>, List<A>> statement) {
        return new Coalescer<>(Thread::startVirtualThread, new Gatherer<>(statement));
    }

    @Override
    public CompletionStage<List<A>> request(List<Q> questions) {
        return CompletableFuture.completedStage(statement.apply(questions));
    }

    @Override
    public int roundSize() {
        return MOST;
    }

    @Override
    public Coalescer.Blame blame(Throwable failure) {
        return failure.getCause() instanceof SQLException cause && Failures.isOutage(cause)
                ? Coalescer.Blame.SERVER
                : Coalescer.Blame.QUESTION;
    }
}
