package kontor.seeds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Marks a test that only {@code ./kontor test --long} runs. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(
        named = Chaos.PROPERTY,
        matches = Chaos.LONG,
        disabledReason = "it is long or repeats another test, and ./kontor test --long runs it")
public @interface TakesMinutes {}
