package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The earlier names of a component, an enum constant, a noun, a verb, a rule, or a class that holds rules. Rows, histories, messages
 * and runs under these names carry on, and callers may still use them.
 *
 * <pre>{@code
 * record Patient(String id, @Was("zone") String timeZone) {}
 * }</pre>
 *
 * A store remembers the names, so the annotation may go once every store has seen it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.TYPE})
public @interface Was {
    /** The names, oldest first. A rule that comes from another class is named with its path, as {@code Clinic.remind}. */
    String[] value();
}
