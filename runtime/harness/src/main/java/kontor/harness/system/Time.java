package kontor.harness.system;

import java.time.Duration;

/** Pauses and stopwatches. */
public final class Time {
    private Time() {}

    /** Pauses this thread. */
    public static void pause(Duration duration) {
        try {
            Thread.sleep(duration);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw BenchException.failed("the benchmark was interrupted", e);
        }
    }

    /** The seconds since a reading of {@link System#nanoTime}. */
    public static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }

    /** So many seconds, with their fraction. */
    public static Duration seconds(double seconds) {
        return Duration.ofNanos((long) (seconds * 1e9));
    }
}
