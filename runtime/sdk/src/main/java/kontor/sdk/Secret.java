package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a part of a reply, or of a step's or branch's result, that is never recorded. It may be a record component, a field, a getter or
 * a Kotlin property, also of a nested value.
 *
 * <p>In a reply it is shown once, to the caller from outside that waits for the answer. A step's result has it until the run is next
 * replayed, as after a retry, sleep or crash. A run that needs it later, or needs that of another run, fails with KON-2590.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface Secret {}
