package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Lists the earlier names of a component, an enum constant, a noun, a verb, a rule, or a class that holds rules. Rows,
 * histories, messages and runs under these names keep working, and callers may still use the names.
 *
 * <pre>{@code
 * record Patient(String id, @Was("zone") String timeZone) {}
 * }</pre>
 *
 * <p>A store remembers the names, so the annotation can be removed once every store has seen it.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.TYPE})
public @interface Was {
    /**
     * The names, oldest first. For a rule that moved from another class, give its path, such as {@code Clinic.remind}.
     */
    String[] value();
}
