package kontor.node.console;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Marks a class whose tests use the shared {@link Console}. Such classes take turns, because Playwright is not thread-safe. They begin
 * first, because together they take the longest.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Console.Shared.class)
@ResourceLock("the console")
@Order(1)
@interface UsesConsole {}
