package kontor.ingress.bodies;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The parts of a body's schema that its Java types do not say. The components of a record are its members, in their
 * order; one with {@code @JsonUnwrapped} stands for the members of its own record, or for none if it is null.
 *
 * <p>Generated clients take their types from the schema. A published name, {@link #required}, {@link #ANY_OBJECTS}, and the
 * choice between {@code Instant} (a {@code date-time}) and {@code String} for a time must therefore stay as they are.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.RECORD_COMPONENT})
public @interface Schema {
    /** In a name, the noun of the route. */
    String NOUN = "{noun}";

    /** For {@link #with}: the elements of a list are published as objects of any kind. */
    String ANY_OBJECTS = "'items':{'$ref':'#/components/schemas/kontor.AnyObject'}";

    /** The name under which a type is published. A record without one is described wherever it is used. */
    String name() default "";

    /** The description. */
    String value() default "";

    /** Whether a record's schema requires its members, except those that are {@link Omitted}. */
    boolean required() default false;

    /** Whether a record is described like a business's own: with number formats, and closed to other members. */
    boolean shaped() default false;

    /** Further keywords, as JSON members with single quotes. */
    String with() default "";
}
