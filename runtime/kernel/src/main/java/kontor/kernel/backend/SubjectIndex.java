package kontor.kernel.backend;

import java.util.concurrent.CompletionStage;
import org.jetbrains.annotations.ApiStatus;

/** Lends a search the {@link SubjectRows} of a backend, on a thread that may block. */
@ApiStatus.Internal
public interface SubjectIndex<X extends Exception> {
    /** Some reads that belong together, and pass their results on by themselves. */
    interface Walk<X extends Exception> {
        void in(SubjectRows<X> rows) throws X;
    }

    /** Some reads that belong together, and only return what they find. */
    interface Search<T, X extends Exception> {
        T in(SubjectRows<X> rows) throws X;
    }

    /** Runs the reads of a list, which may be slow. */
    CompletionStage<Void> walk(Walk<X> walk);

    /** Runs a search that a business waits for. The backend may abandon it and begin it again. */
    <T> CompletionStage<T> search(Search<T, X> search);
}
