package kontor.seeds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks a {@link Seeded} test that simulates a protocol under faults. {@code ./kontor test} plays a tenth of its fixed seeds, and
 * {@code --integration} all of them. Exploration gives it a larger share of the time.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Seeded
@Tag("simulator")
@ExtendWith(Sampling.class)
public @interface Simulator {}
