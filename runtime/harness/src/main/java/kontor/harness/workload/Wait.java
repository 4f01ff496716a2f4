package kontor.harness.workload;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import kontor.harness.report.Report;
import kontor.harness.report.Text;
import kontor.harness.system.BenchException;
import kontor.harness.system.Time;

/** Waits for work that takes long, and reports its progress. */
final class Wait {
    /** How long before a flood the counters are read, because it would hold that up. */
    static final Duration LEAD = Duration.ofSeconds(2);

    private static final Duration COUNTDOWN = Duration.ofSeconds(30);
    private static final double REPORT_SECONDS = 10;
    private static final double LEAST_PAUSE_SECONDS = 0.5;
    private static final double STALL_SECONDS = 300;

    private Wait() {}

    /** Until a moment, with a countdown to {@link #LEAD} after it. */
    static void forMoment(Report report, String what, Instant moment) {
        while (Instant.now().isBefore(moment)) {
            var left = Duration.between(Instant.now(), moment);
            if (left.compareTo(LEAD) > 0) {
                report.progress(what + " in " + left.plus(LEAD).toSeconds() + " s");
            }
            Time.pause(left.compareTo(COUNTDOWN) < 0 ? left : COUNTDOWN);
        }
    }

    /** Until a count has reached a total. */
    static void forCount(Report report, String what, LongSupplier count, long total) {
        long began = System.nanoTime();
        long first = count.getAsLong();
        until(report, what, count, () -> {
            long now = count.getAsLong();
            if (now < total) {
                // Reading the metrics costs a node as much as a hundred requests: not while the end is far away.
                double elapsed = Time.secondsSince(began);
                double left = elapsed * (total - now) / Math.max(1, now - first);
                Time.pause(Time.seconds(Math.clamp(Math.min(elapsed, left / 2), LEAST_PAUSE_SECONDS, REPORT_SECONDS)));
            }
            return now >= total;
        });
    }

    /** Until a condition holds; fails if a count stands still for five minutes before that. */
    static void until(Report report, String what, LongSupplier count, BooleanSupplier done) {
        long began = System.nanoTime();
        long reported = began;
        long moved = began;
        long last = 0;
        while (!done.getAsBoolean()) {
            // Asking costs the contender time: no more often than an error of 2 % needs.
            Time.pause(Time.seconds(Math.clamp(Time.secondsSince(began) / 50, 0.05, 1)));
            double seconds = Time.secondsSince(reported);
            if (seconds >= REPORT_SECONDS) {
                long now = count.getAsLong();
                report.progress(
                        what + ": " + Text.count(now) + ", " + Text.number((now - last) / seconds) + " a second");
                reported = System.nanoTime();
                moved = now == last ? moved : reported;
                last = now;
            }
            if (Time.secondsSince(moved) > STALL_SECONDS) {
                throw BenchException.failed(what + ": the count has stood at " + Text.count(last)
                        + " for five minutes; run it again with --keep, and read the logs");
            }
        }
    }
}
