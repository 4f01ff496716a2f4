package kontor.kernel.port;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** For callers of the ports that may block: requests, commands and other virtual threads. Actors never call it. */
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
