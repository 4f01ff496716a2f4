package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a component its value in rows and messages that lack it: {@code @Default("de") String language}. Stored rows
 * and messages keep the first default that they were given, even if the annotation changes later.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Default {
    /**
     * The default. Write a string, a time or an enum constant as it is, and any other value as JSON: {@code "0"},
     * {@code "true"}, {@code "[]"}.
     */
    String value();
}
