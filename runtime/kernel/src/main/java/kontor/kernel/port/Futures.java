package kontor.kernel.port;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** The results of the ports' stages. */
public final class Futures {
    private Futures() {}

    /** Returns the failure of a stage without its {@link CompletionException}. */
    public static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Waits for the stage's value, which an actor must not do. An unchecked failure is thrown unwrapped. */
    public static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }
}
