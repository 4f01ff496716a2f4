package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a verb of the noun in which its payload record is nested.
 *
 * <pre>{@code
 * @Noun
 * public interface API {
 *     @Verb(reply = KeyIssued.class)
 *     record GenerateKey(String account) {}     // $.API.generateKey: a command that answers
 * }
 * }</pre>
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Verb {
    /**
     * The verb's name, or the names of several verbs that share this payload. The default is the record's name with a
     * lower-case first letter.
     */
    String[] value() default {};

    /** The type that the answering rule returns. A reply makes the verb a command, which at most one rule answers. */
    Class<?> reply() default void.class;

    /**
     * Whether the verb is an action: an imperative without an answer ({@code $.Database.provision}), which at most one
     * rule carries out.
     */
    boolean action() default false;

    /**
     * The other noun of a relation event. Nested in {@code User}, {@code @Verb(value = "referred", by = User.class)}
     * declares {@code $.User.referred.by($.User)}, whose wire name is {@code User.referred.by.User}.
     */
    Class<?> by() default void.class;

    /** Whether unknown JSON members are dropped instead of refused. */
    boolean open() default false;
}
