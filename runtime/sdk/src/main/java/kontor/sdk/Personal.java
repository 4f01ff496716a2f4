package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a component as data about a person. It is stored only encrypted with that person's key, and reads as null once {@link Db#forget}
 * has destroyed the key.
 *
 * <pre>{@code
 * @Noun record Patient(String id, @Personal String name) {}
 * @Noun record Visit(String id, Ref<Patient> patient, @Personal(of = "patient") String findings) {}
 * }</pre>
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface Personal {
    /**
     * The component that identifies the person: a {@link Ref}, or a string that is named after the person's noun. By
     * default the person is the entity itself, or the subject of the message.
     */
    String of() default "";
}
