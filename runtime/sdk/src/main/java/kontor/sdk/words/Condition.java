package kontor.sdk.words;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A condition on the fields of an entity or a payload. It is data rather than code, so that a store can evaluate it
 * with an index.
 */
public sealed interface Condition<E> {
    /** The field name by which a wait refers to the component that holds a message's subject. */
    String SUBJECT = "$subject";

    /** Returns a condition that holds if both this one and the other hold. */
    default Condition<E> and(Condition<E> other) {
        return new All<>(List.of(this, other));
    }

    /** Returns a condition that holds if this one or the other holds. */
    default Condition<E> or(Condition<E> other) {
        return new Any<>(List.of(this, other));
    }

    /** Returns a condition that holds if this one does not. */
    default Condition<E> negated() {
        return new Not<>(this);
    }

    /**
     * A comparison of one field.
     *
     * @param field the field's name, with dots to reach into a record
     * @param operator the comparison
     * @param value the operand: a value of the field's type, a list for {@code IN}, a boolean for {@code EXISTS}
     */
    record Compare<E>(
            String field, Operator operator, @Nullable Object value) implements Condition<E> {}

    /** Holds if all the conditions hold, or if there are none. */
    record All<E>(List<Condition<E>> conditions) implements Condition<E> {}

    /** Holds if at least one of the conditions holds. */
    record Any<E>(List<Condition<E>> conditions) implements Condition<E> {}

    /** Holds if the condition does not. */
    record Not<E>(Condition<E> condition) implements Condition<E> {}

    /** A comparison operator, with its wire name. The semantics are MongoDB's. */
    enum Operator {
        EQ("$eq"),
        NE("$ne"),
        GT("$gt"),
        GTE("$gte"),
        LT("$lt"),
        LTE("$lte"),
        IN("$in"),
        NIN("$nin"),
        EXISTS("$exists"),
        STARTS_WITH("$startsWith"),
        CONTAINS("$contains"),
        MATCHES("$matches");

        private final String wire;

        Operator(String wire) {
            this.wire = wire;
        }

        public String wire() {
            return wire;
        }
    }
}
