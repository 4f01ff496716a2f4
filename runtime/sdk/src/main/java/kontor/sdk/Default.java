package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The value of a component in rows and messages that lack it: {@code @Default("de") String language}. Stored ones keep the first
 * default that they were given, whatever it becomes later.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Default {
    /** A text, a time or an enum constant as it is; any other value as JSON: {@code "0"}, {@code "true"}, {@code "[]"}. */
    String value();
}
