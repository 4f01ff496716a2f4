package kontor.kernel.run.step;

import java.util.List;
import java.util.stream.Collectors;
import kontor.kernel.run.StepKind;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.words.Branching;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of one call that starts branches.
 *
 * @param word the call's name in errors
 * @param types the class of all results, or that of each
 * @param code the author's lambdas
 */
public record BranchCall<T, R extends @Nullable Object>(
        StepKind kind,
        String word,
        List<T> items,
        List<Class<? extends R>> types,
        Branching options,
        Answer<T, R> body,
        Object code) {
    /** Creates a call of {@code all} or {@code first}. */
    public BranchCall(StepKind kind, List<T> items, Class<R> type, Branching options, Answer<T, R> body) {
        this(kind, kind.word(), items, List.of(type), options, body, body);
    }

    Class<? extends R> typeOf(int item) {
        return types.get(types.size() == 1 ? 0 : item);
    }

    String form() {
        return types.stream().map(BranchValues::form).collect(Collectors.joining(","));
    }

    String title() {
        return word + "(...)";
    }
}
