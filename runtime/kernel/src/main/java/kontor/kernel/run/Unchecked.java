package kontor.kernel.run;

import kontor.sdk.Lambdas.Computation;
import org.jspecify.annotations.Nullable;

/** Executes an author's lambda as part of the rule's body, which may throw any exception. */
final class Unchecked {
    private Unchecked() {}

    static <R extends @Nullable Object> R call(Computation<R> code) {
        try {
            return code.run();
        } catch (Exception e) {
            throw Unchecked.<RuntimeException>rethrown(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <E extends Exception> E rethrown(Exception thrown) throws E {
        throw (E) thrown;
    }
}
