package kontor.sdk.words;

import java.math.BigDecimal;
import kontor.sdk.words.Condition.Operator;

/**
 * A numeric field. Its methods also accept a plain {@code long}, so {@code $.Product.inventory.below(10)} reads the
 * same whatever the component's type.
 */
public final class NumberField<E, T extends Number> extends OrderedField<E, T> {
    public NumberField(Noun<E> noun, String name) {
        super(noun, name);
    }

    /** Matches if the field equals the number. */
    public Condition<E> is(long value) {
        return condition(Operator.EQ, value);
    }

    /** Matches if the field does not equal the number. */
    public Condition<E> not(long value) {
        return condition(Operator.NE, value);
    }

    /** Matches values from {@code low} to {@code high}, both inclusive. */
    public Condition<E> between(long low, long high) {
        return atLeast(low).and(atMost(high));
    }

    /** Matches if the field is greater than or equal to the value. */
    public Condition<E> atLeast(long value) {
        return condition(Operator.GTE, value);
    }

    /** Matches if the field is less than or equal to the value. */
    public Condition<E> atMost(long value) {
        return condition(Operator.LTE, value);
    }

    /** Matches if the field is greater than the value. */
    public Condition<E> above(long value) {
        return condition(Operator.GT, value);
    }

    /** Matches if the field is less than the value. */
    public Condition<E> below(long value) {
        return condition(Operator.LT, value);
    }

    /** Matches if the field is greater than or equal to the value. */
    public Condition<E> atLeast(double value) {
        return condition(Operator.GTE, BigDecimal.valueOf(value));
    }

    /** Matches if the field is less than or equal to the value. */
    public Condition<E> atMost(double value) {
        return condition(Operator.LTE, BigDecimal.valueOf(value));
    }

    /** Matches if the field is greater than the value. */
    public Condition<E> above(double value) {
        return condition(Operator.GT, BigDecimal.valueOf(value));
    }

    /** Matches if the field is less than the value. */
    public Condition<E> below(double value) {
        return condition(Operator.LT, BigDecimal.valueOf(value));
    }

    /** Sets the field. */
    public Change<E> to(long value) {
        return change(Change.Kind.SET, value);
    }

    /** Adds the amount, atomically inside the entity. A missing value counts as 0. */
    public Change<E> plus(long amount) {
        return change(Change.Kind.ADD, BigDecimal.valueOf(amount));
    }

    /** Adds the amount, atomically inside the entity. A missing value counts as 0. */
    public Change<E> plus(BigDecimal amount) {
        return change(Change.Kind.ADD, amount);
    }

    /** Subtracts the amount, atomically inside the entity. A missing value counts as 0. */
    public Change<E> minus(long amount) {
        return change(Change.Kind.ADD, BigDecimal.valueOf(amount).negate());
    }

    /** Subtracts the amount, atomically inside the entity. A missing value counts as 0. */
    public Change<E> minus(BigDecimal amount) {
        return change(Change.Kind.ADD, amount.negate());
    }

    /** Adds the amount, atomically inside the entity. A missing value counts as 0. */
    public Change<E> plus(double amount) {
        return change(Change.Kind.ADD, BigDecimal.valueOf(amount));
    }

    /** Subtracts the amount, atomically inside the entity. A missing value counts as 0. */
    public Change<E> minus(double amount) {
        return change(Change.Kind.ADD, BigDecimal.valueOf(amount).negate());
    }

    /** Fires when the field changes from another value to this one. */
    public Trigger<E> becomes(long value) {
        return new Trigger<>(noun(), name(), Trigger.Edge.BECOMES, value);
    }

    /** Fires when a write takes the field from below {@code value} to {@code value} or above. */
    public Trigger<E> reaches(long value) {
        return new Trigger<>(noun(), name(), Trigger.Edge.REACHES, BigDecimal.valueOf(value));
    }

    /** Fires when a write takes the field from below {@code value} to {@code value} or above. */
    public Trigger<E> reaches(BigDecimal value) {
        return new Trigger<>(noun(), name(), Trigger.Edge.REACHES, value);
    }

    /** Fires when a write takes the field from {@code value} or above to below it. */
    public Trigger<E> fallsBelow(long value) {
        return new Trigger<>(noun(), name(), Trigger.Edge.FALLS_BELOW, BigDecimal.valueOf(value));
    }

    /** Fires when a write takes the field from {@code value} or above to below it. */
    public Trigger<E> fallsBelow(BigDecimal value) {
        return new Trigger<>(noun(), name(), Trigger.Edge.FALLS_BELOW, value);
    }

    /** Fires on every decrease. */
    public Trigger<E> drops() {
        return new Trigger<>(noun(), name(), Trigger.Edge.DROPS, null);
    }

    /** Fires when a single write decreases the field by {@code amount} or more. */
    public Trigger<E> drops(long amount) {
        return new Trigger<>(noun(), name(), Trigger.Edge.DROPS, BigDecimal.valueOf(amount));
    }

    /** Fires when a single write decreases the field by {@code amount} or more. */
    public Trigger<E> drops(BigDecimal amount) {
        return new Trigger<>(noun(), name(), Trigger.Edge.DROPS, amount);
    }

    /** Fires on every increase. */
    public Trigger<E> rises() {
        return new Trigger<>(noun(), name(), Trigger.Edge.RISES, null);
    }
}
