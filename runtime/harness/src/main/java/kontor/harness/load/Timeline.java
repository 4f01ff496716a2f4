package kontor.harness.load;

import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;

/** The latencies of a load's successful responses, by the second in which they arrived. */
public final class Timeline {
    private final List<Histogram> seconds = new ArrayList<>();

    /**
     * The responses of some consecutive seconds.
     *
     * @param end the seconds from the start of the load until their end
     * @param rate the responses a second
     * @param p99Millis the 99th percentile of their latencies; NaN without any
     */
    public record Window(int end, double rate, double p99Millis) {}

    void add(long nanosSinceStart, long latencyMicros) {
        int second = (int) (nanosSinceStart / 1_000_000_000);
        while (seconds.size() <= second) {
            seconds.add(new Histogram(2));
        }
        seconds.get(second).recordValue(latencyMicros);
    }

    /** Returns the windows of a length that begin at every {@code step} seconds. The last second is left out, because it is incomplete. */
    public List<Window> windows(int length, int step) {
        var windows = new ArrayList<Window>();
        for (int end = length; end < seconds.size(); end += step) {
            var sum = new Histogram(2);
            seconds.subList(end - length, end).forEach(sum::add);
            long count = sum.getTotalCount();
            windows.add(new Window(
                    end, (double) count / length, count == 0 ? Double.NaN : sum.getValueAtPercentile(99) / 1e3));
        }
        return windows;
    }
}
