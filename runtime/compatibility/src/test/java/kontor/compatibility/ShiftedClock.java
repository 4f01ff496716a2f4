package kontor.compatibility;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import kontor.pekko.PekkoNode;

/**
 * Sets the clock of all nodes in this JVM until it is closed, so a test that uses it must be {@code @Isolated}. That clock is a constant which rounds
 * the time of another clock. Replacing the other one needs {@code --add-opens=java.base/java.time=ALL-UNNAMED}.
 */
final class ShiftedClock implements AutoCloseable {
    ShiftedClock(Instant time) {
        install(Clock.offset(Clock.systemUTC(), Duration.between(Instant.now(), time)));
    }

    @Override
    public void close() {
        install(Clock.systemUTC());
    }

    private static void install(Clock clock) {
        try {
            var base = PekkoNode.CLOCK.getClass().getDeclaredField("baseClock");
            base.setAccessible(true);
            base.set(PekkoNode.CLOCK, clock);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the clock of the nodes cannot be set on this JDK", e);
        }
    }
}
