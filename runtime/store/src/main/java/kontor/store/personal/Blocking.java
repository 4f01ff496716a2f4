package kontor.store.personal;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Keys are files, and a write may need rows to be read first. So this package blocks, on virtual threads of its own. */
final class Blocking {
    static final Executor THREADS = Thread::startVirtualThread;

    private Blocking() {}

    /** The result of a stage; its failure as it was thrown. */
    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
