package kontor.sdk.words;

import kontor.sdk.words.Condition.Compare;
import kontor.sdk.words.Condition.Operator;
import org.jspecify.annotations.Nullable;

/**
 * A field of the messages of a noun without state, such as {@code $.Subscription.account}. Such a noun has no rows to
 * query or change, but a run can use the field to wait for a message:
 *
 * <pre>{@code
 * next($.Subscription.created, $.Subscription.account.is(account.id()), days(30))
 * }</pre>
 *
 * @param name the component's name, which is the same in Java and on the wire
 */
public record PayloadField<N, T>(String name) {
    /** Matches if the field equals the value. */
    public Condition<N> is(@Nullable T value) {
        return new Compare<>(name, Operator.EQ, value);
    }
}
