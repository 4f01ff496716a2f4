package kontor.seeds;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a test that repeats a scenario on a further store, size or release, and so runs only with {@code ./kontor test --long}. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@TakesMinutes
public @interface Repeats {
    /** The tests that cover its behaviour in every build, each as {@code Class} or {@code Class#method}. The build checks that they do run. */
    String[] value();
}
