package kontor.store.personal;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** This package blocks, on virtual threads of its own: keys are files, and encrypting a write may require reading rows first. */
final class Blocking {
    static final Executor THREADS = Thread::startVirtualThread;

    private Blocking() {}

    /** Waits for a stage and returns its result, or throws its original exception. */
    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
