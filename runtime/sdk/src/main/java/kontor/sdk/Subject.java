package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the payload component that holds a message's subject: the id that the message is about. Messages with the same
 * subject start in order, on that subject's shard.
 *
 * <p>Without this annotation the subject is the component that is named after the noun ({@code account} for
 * {@code Account}), or else {@code id}. If there is neither, the message is its own subject.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface Subject {}
