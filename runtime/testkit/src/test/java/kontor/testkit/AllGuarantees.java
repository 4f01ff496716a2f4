package kontor.testkit;

import java.util.function.Supplier;
import kontor.sdk.Rule;

/** Lets a test load one business with the guarantees of edition 2 and without them. */
final class AllGuarantees {
    private static final ScopedValue<Boolean> ARE_GIVEN = ScopedValue.newInstance();

    private AllGuarantees() {}

    /** Loads a business whose rules get them, or not. */
    static <T> T load(boolean areGiven, Supplier<T> loading) {
        return ScopedValue.where(ARE_GIVEN, areGiven).call(loading::get);
    }

    /** Is called by such a business with its rules. */
    static void offerTo(Rule... rules) {
        var guarantees = ARE_GIVEN.get() ? Rule.Guarantee.values() : new Rule.Guarantee[0];
        for (var rule : rules) {
            switch (rule) {
                case Rule.On<?> on -> on.with(guarantees);
                case Rule.Every every -> every.with(guarantees);
            }
        }
    }
}
