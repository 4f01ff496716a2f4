package kontor.seeds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ArgumentsSource;

/**
 * Replaces {@code @Test} on a {@link Seeded} method whose first parameter is {@code long seed}. Each seed is a test of its own, with a new
 * instance of the class. A failure names its seed.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Seeded
@ParameterizedTest(name = "seed {0}")
@ArgumentsSource(SeedArguments.class)
@ExtendWith(SeedArguments.class)
public @interface SeededTest {
    /** The fixed seeds. Add each one that has found a fault. */
    long[] value();
}
