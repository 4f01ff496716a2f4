package kontor.harness.load;

import java.util.Map;
import org.HdrHistogram.Histogram;

/**
 * The result of one load.
 *
 * @param succeeded requests with the expected response
 * @param failures the other requests, by what became of them
 * @param seconds from the first request to the last response
 * @param latencies in microseconds, of the successes and of requests that were due and never sent
 * @param processorSeconds used by the generator's thread
 */
public record Outcome(
        long succeeded, Map<String, Long> failures, double seconds, Histogram latencies, double processorSeconds) {
    /** Requests without the expected response. */
    public long failed() {
        return failures.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Successes a second. */
    public double rate() {
        return succeeded / seconds;
    }

    /** A percentile of the latencies in milliseconds; NaN without any. */
    public double millis(double percentile) {
        return latencies.getTotalCount() == 0 ? Double.NaN : latencies.getValueAtPercentile(percentile) / 1e3;
    }
}
