package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Guarantees that no two entities of the noun have the same value in this field, under any concurrency. The second
 * entity is refused (KON-2411).
 *
 * <p>Null does not count as a value. Mail addresses that differ only in case or in surrounding spaces count as the same
 * value. Deleting the entity, or changing the field, releases the old value.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface Unique {}
