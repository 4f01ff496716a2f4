package kontor.sdk;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Chooses the defaults of a business: {@code @KontorEdition(2) public final class Shop implements Business}. On a package, it applies to the
 * businesses in that package that name no edition themselves. A business without it has edition 1.
 *
 * <p>In edition 2, every rule has all {@linkplain Rule.Guarantee guarantees} that it does not turn off.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.PACKAGE})
public @interface KontorEdition {
    /** Returns 1 or 2. */
    int value();
}
