package kontor.ingress.routes;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Blocking waits for futures. Requests run on virtual threads, which may block. */
public final class Futures {
    private Futures() {}

    /** Waits for a stage, and returns its value. An unchecked failure is rethrown unwrapped. */
    public static <T> T join(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException failure) {
                throw failure;
            }
            throw e;
        }
    }
}
