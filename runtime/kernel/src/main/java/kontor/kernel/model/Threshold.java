package kontor.kernel.model;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import kontor.sdk.words.Trigger;

/**
 * The value of a trigger, read once when the business is loaded. An entity's actor compares it at each write, and must
 * not call the accessors or the {@code toString} of an author's record.
 */
record Threshold(@JsonValue JsonNode json, String text) {
    /** Returns a trigger with the same name and meaning, without code of its author. */
    static <E> Trigger<E> fixed(Trigger<E> trigger) {
        var value = trigger.value();
        return value == null
                        || value instanceof Enum
                        || value instanceof String
                        || trigger.edge() != Trigger.Edge.BECOMES
                ? trigger
                : new Trigger<>(
                        trigger.noun(),
                        trigger.field(),
                        trigger.edge(),
                        new Threshold(Json.of(value), value.toString()));
    }

    @Override
    public String toString() {
        return text;
    }
}
