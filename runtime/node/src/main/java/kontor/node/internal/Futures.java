package kontor.node.internal;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Blocks on asynchronous results. */
public final class Futures {
    private Futures() {}

    /** Waits for the stage's value. An unchecked failure is thrown unwrapped. */
    public static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
