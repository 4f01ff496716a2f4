package kontor.harness.load;

import java.time.Duration;

/**
 * How requests are sent.
 *
 * @param connections keep-alive connections, each with one request at a time
 * @param duration for how long
 * @param rate requests a second, whatever the responses do; 0 sends a connection's next request when its response is there
 * @param limit the most requests
 */
public record Load(int connections, Duration duration, double rate, long limit) {
    /** As fast as the responses come. */
    public static Load closed(int connections, Duration duration) {
        return new Load(connections, duration, 0, Long.MAX_VALUE);
    }

    /** At a fixed rate. */
    public static Load open(int connections, Duration duration, double rate) {
        return new Load(connections, duration, rate, Math.max(1, Math.round(rate * duration.toNanos() / 1e9)));
    }

    /** So many requests, as fast as the responses come. */
    public static Load counted(int connections, long requests) {
        return new Load(connections, Duration.ofDays(1), 0, requests);
    }

    boolean isOpen() {
        return rate > 0;
    }

    /** Nanoseconds from the start of an open load until a request is due. */
    long due(long request) {
        return (long) (request * 1e9 / rate);
    }
}
