package kontor.sdk.words;

import kontor.sdk.words.Condition.Operator;

/** A field whose values are ordered: times, dates, durations, numbers and text. */
public class OrderedField<E, T> extends Field<E, T> {
    public OrderedField(Noun<E> noun, String name) {
        super(noun, name);
    }

    /** Matches values from {@code low} to {@code high}, both inclusive. */
    public final Condition<E> between(T low, T high) {
        return atLeast(low).and(atMost(high));
    }

    /** Matches if the field is greater than or equal to the value. */
    public final Condition<E> atLeast(T value) {
        return condition(Operator.GTE, value);
    }

    /** Matches if the field is less than or equal to the value. */
    public final Condition<E> atMost(T value) {
        return condition(Operator.LTE, value);
    }

    /** Matches if the field is greater than the value. */
    public final Condition<E> above(T value) {
        return condition(Operator.GT, value);
    }

    /** Matches if the field is less than the value. */
    public final Condition<E> below(T value) {
        return condition(Operator.LT, value);
    }

    /** Sorts by this field, smallest first. */
    public final Sort<E> ascending() {
        return new Sort<>(name(), false);
    }

    /** Sorts by this field, largest first. */
    public final Sort<E> descending() {
        return new Sort<>(name(), true);
    }
}
