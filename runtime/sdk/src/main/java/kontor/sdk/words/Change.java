package kontor.sdk.words;

import org.jspecify.annotations.Nullable;

/**
 * A change to one field, applied atomically inside the entity.
 *
 * @param field the field's name
 * @param kind the operation
 * @param value the new value, amount or element; null for {@code CLEAR}
 */
public record Change<E>(String field, Kind kind, @Nullable Object value) {
    /** An operation on a field. */
    public enum Kind {
        SET,
        CLEAR,
        ADD,
        APPEND,
        REMOVE
    }
}
