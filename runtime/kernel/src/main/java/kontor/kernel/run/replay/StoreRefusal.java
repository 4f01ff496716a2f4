package kontor.kernel.run.replay;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.port.Futures;
import kontor.kernel.run.RunHost;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;

/** The store has refused what a step asked of it. {@link Steps} records that as the step's outcome. */
public final class StoreRefusal extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private final String code;

    private StoreRefusal(KontorException refusal) {
        super(refusal.getMessage(), refusal, false, false);
        this.code = refusal.code();
    }

    /**
     * Waits for the store within a step. An outage ends the attempt without counting it, for as long as it lasts. That
     * must not happen to a refusal, which no waiting changes.
     */
    public static <T> T await(RunHost host, CompletionStage<T> stage) {
        return host.<Supplier<T>>await(stage.handle((value, failure) -> {
                    if (failure == null) {
                        return () -> value;
                    }
                    var cause = Futures.cause(failure);
                    if (cause instanceof KontorException refusal && Code.fateOf(refusal.code()) != Code.Fate.OUTAGE) {
                        return () -> {
                            throw new StoreRefusal(refusal);
                        };
                    }
                    throw new CompletionException(cause);
                }))
                .get();
    }

    Refused outcome() {
        return new Refused(code, String.valueOf(getMessage()));
    }
}
