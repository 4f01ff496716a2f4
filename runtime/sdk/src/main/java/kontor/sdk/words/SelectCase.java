package kontor.sdk.words;

import java.time.Duration;
import java.time.Instant;
import kontor.sdk.Lambdas.Answer;
import kontor.sdk.Lambdas.Computation;
import org.jspecify.annotations.Nullable;

/** One way in which a {@code select} can end, with the code that then gives its result. Create it with {@code upon} or {@code after}. */
public sealed interface SelectCase<R extends @Nullable Object> {
    /** An event or a trigger. */
    record Upon<P, R extends @Nullable Object>(Awaitable<P> event, Condition<?> condition, Answer<P, R> then)
            implements SelectCase<R> {}

    /** A timeout, counted from the {@code select}. */
    record Timeout<R extends @Nullable Object>(Duration duration, Computation<R> then) implements SelectCase<R> {}

    /** A deadline. An event that was accepted after it does not count. */
    record Deadline<R extends @Nullable Object>(Instant at, Computation<R> then) implements SelectCase<R> {}
}
