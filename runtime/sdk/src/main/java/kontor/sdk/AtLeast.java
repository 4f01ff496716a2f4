package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets a lower bound for a number, which holds under any concurrency. A message or a write that would violate the bound
 * is refused (KON-1422, KON-2422). For example, {@code @AtLeast(0) int inventory} is stock that cannot be oversold.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface AtLeast {
    /** The smallest allowed value. */
    long value();
}
