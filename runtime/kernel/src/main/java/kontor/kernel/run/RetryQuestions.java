package kontor.kernel.run;

import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.port.Gateway.Effects;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The errors with which a run asks an operator about an effect that it may repeat, and the answers that a retry gives. */
@ApiStatus.Internal
public final class RetryQuestions {
    /** Part of each question that may be answered with {@link Effects#KEEP}. */
    public static final String KEEP = "with --effects keep (HTTP: ?effects=keep)";

    /** Why the answer to a longer list is not taken unasked. */
    public static final String BY_POSITION =
            "Its answer has a list: if the rule reads that by position, a message would get the entry of another.";

    private RetryQuestions() {}

    /** Returns the question with which a run has stopped; empty if it has none. */
    public static String of(RunRecord run) {
        return run.error() instanceof Refused error
                        && (Code.RETRY_MAY_REPEAT.is(error.code()) || Code.BATCH_MAY_REPEAT.is(error.code()))
                ? error.detail()
                : "";
    }

    public static boolean offersKeep(RunRecord run) {
        return of(run).contains(KEEP);
    }

    /** Returns a run with an operation, which answers its question if it has one. That is about one step, or about all effects in doubt. */
    public static RunRecord answered(RunRecord run, OperationRecord operation) {
        var question = of(run);
        return run.operated(
                question.isEmpty() || question.endsWith(Effects.ADVICE) ? operation : operation.aboutOneStep());
    }

    /** Returns what the run's last operation has said about effects; null if it has said nothing. */
    public static @Nullable Effects answer(RunRecord run) {
        return run.operations().isEmpty() ? null : run.operations().getLast().effects();
    }
}
