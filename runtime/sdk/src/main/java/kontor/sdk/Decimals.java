package kontor.sdk;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Limits the decimal places of a {@code BigDecimal}. A message or a write with more is refused (KON-1422, KON-2422), and never rounded. For
 * example, {@code @Decimals(2) BigDecimal amount} accepts 12.5 and 12.500, but not 0.001.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.FIELD, ElementType.METHOD})
public @interface Decimals {
    /** The largest number of decimal places. */
    int value();
}
