package kontor.seeds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/** Marks a {@link Seeded} test that simulates a protocol under faults. Exploration gives it a larger share of the time. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Seeded
@Tag("simulator")
public @interface Simulator {}
