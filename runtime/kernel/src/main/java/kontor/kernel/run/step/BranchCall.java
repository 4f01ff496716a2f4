package kontor.kernel.run.step;

import java.util.List;
import kontor.kernel.run.StepKind;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.words.Branching;
import org.jspecify.annotations.Nullable;

/** The arguments of one {@code all} or {@code first}. */
public record BranchCall<T, R extends @Nullable Object>(
        StepKind kind, List<T> items, Class<R> type, Branching options, Answer<T, R> body) {
    String title() {
        return kind + "(...)";
    }
}
