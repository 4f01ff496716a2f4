package kontor.kernel.backend;

import java.util.concurrent.CompletionStage;
import org.jetbrains.annotations.ApiStatus;

/** Lends a search the {@link SubjectRows} of a backend, on a thread that may block. */
@ApiStatus.Internal
public interface SubjectIndex<X extends Exception> {
    /** Some reads that belong together. */
    interface Search<X extends Exception> {
        void in(SubjectRows<X> rows) throws X;
    }

    /** Runs a search. A business waits for those that are not for a list, and the backend may abandon these and begin them again. */
    CompletionStage<Void> search(boolean isForList, Search<X> search);
}
