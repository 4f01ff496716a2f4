package kontor.sdk.words;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import kontor.sdk.words.Condition.Operator;
import org.jspecify.annotations.Nullable;

/**
 * A field of an entity. It builds conditions for {@code where}, changes for {@code update}, and triggers for
 * {@code on}.
 */
public class Field<E, T> {
    private final Noun<E> noun;
    private final String name;

    /** Creates the field with this wire name. */
    public Field(Noun<E> noun, String name) {
        this.noun = noun;
        this.name = name;
    }

    public final Noun<E> noun() {
        return noun;
    }

    public final String name() {
        return name;
    }

    // --- where

    /** Matches if the field equals the value. */
    public final Condition<E> is(@Nullable T value) {
        return condition(Operator.EQ, value);
    }

    /** Matches if the field does not equal the value. A field without a value differs from every value. */
    public final Condition<E> not(@Nullable T value) {
        return condition(Operator.NE, value);
    }

    /** Matches if the field equals one of the values. Without values it matches nothing. */
    @SafeVarargs
    public final Condition<E> in(T... values) {
        return condition(Operator.IN, Arrays.asList(values));
    }

    /** Matches if the field equals one of the values. Without values it matches nothing. */
    public final Condition<E> in(Collection<? extends T> values) {
        return condition(Operator.IN, List.copyOf(values));
    }

    /** Matches if the field has a value. */
    public final Condition<E> exists() {
        return condition(Operator.EXISTS, true);
    }

    /** Matches if the field has no value. */
    public final Condition<E> missing() {
        return condition(Operator.EXISTS, false);
    }

    // --- update

    /** Sets the field. */
    public final Change<E> to(T value) {
        return change(Change.Kind.SET, value);
    }

    /** Removes the field's value. */
    public final Change<E> clear() {
        return change(Change.Kind.CLEAR, null);
    }

    // --- on

    /** Fires when the field changes from another value to this one. */
    public final Trigger<E> becomes(T value) {
        return new Trigger<>(noun, name, Trigger.Edge.BECOMES, value);
    }

    /** Fires on every change of the field. */
    public final Trigger<E> changes() {
        return new Trigger<>(noun, name, Trigger.Edge.CHANGES, null);
    }

    final Condition<E> condition(Operator operator, @Nullable Object value) {
        return new Condition.Compare<>(name, operator, value);
    }

    final Change<E> change(Change.Kind kind, @Nullable Object value) {
        return new Change<>(name, kind, value);
    }

    @Override
    public final String toString() {
        return noun + "." + name;
    }
}
