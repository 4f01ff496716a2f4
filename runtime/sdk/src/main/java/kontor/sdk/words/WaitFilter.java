package kontor.sdk.words;

import kontor.sdk.Lambdas.Test;

/**
 * A predicate for {@code next} that says what becomes of the events that it rejects. A plain predicate keeps them in edition 2, and drops them in edition 1.
 *
 * <pre>{@code
 * next($.Loan.paid, about(id), WaitFilter.keepingOthers(payment -> payment.covers(month)), days(30));
 * }</pre>
 *
 * @param predicate accepts the event that ends the wait
 * @param keepsOthers whether later waits of the run can still receive a rejected event
 */
public record WaitFilter<P>(Test<P> predicate, boolean keepsOthers) implements Test<P> {

    /** Leaves the rejected events to the run's later waits. Use it for events that may arrive out of order, such as instalments. */
    public static <P> Test<P> keepingOthers(Test<P> predicate) {
        return new WaitFilter<>(predicate, true);
    }

    /** Hides the rejected events from the run's later waits. Use it where an event outdates those before it, as a measurement does. */
    public static <P> Test<P> droppingOthers(Test<P> predicate) {
        return new WaitFilter<>(predicate, false);
    }

    @Override
    public boolean test(P payload) {
        return predicate.test(payload);
    }
}
