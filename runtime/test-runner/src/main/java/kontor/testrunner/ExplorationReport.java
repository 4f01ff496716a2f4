package kontor.testrunner;

import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints the progress of an exploration, the command that repeats each failure, and the seeds of each class. */
final class ExplorationReport {
    private static final Duration INTERVAL = Duration.ofSeconds(30);

    private final PrintStream out;
    private final Duration time;
    private final long started = System.nanoTime();
    private final Map<String, Long> seeds = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();
    private long passed;
    private Duration lastProgress = Duration.ZERO;

    ExplorationReport(PrintStream out, Duration time, List<Batch> batches) {
        this.out = out;
        this.time = time;
        batches.forEach(batch -> batch.tests().forEach(test -> seeds.put(test.id(), 0L)));
        out.printf("Playing new seeds in %d test classes for %s minutes.%n", seeds.size(), Report.minutes(time));
    }

    void played(Batch batch, ClassResult result, Path log) {
        var play = Play.fromText(result.name());
        if (result.hasFailed()) {
            failed(play.command(batch.properties()), result.failures().getFirst(), log);
        } else if (result.passed() > 0) {
            passed++;
        } else {
            return;
        }
        seeds.merge(batch.module().name() + " " + play.className(), 1L, Long::sum);
    }

    void failed(String what, String failure, Path log) {
        failures.add(what);
        progress("FAILED  " + what);
        Report.printDetails(out, failure, log);
    }

    void stillRunning(Collection<Batch> batches) {
        if (!batches.isEmpty() && elapsed().minus(lastProgress).compareTo(INTERVAL) > 0) {
            var names = batches.stream().map(Batch::name).distinct().collect(Collectors.joining(", "));
            progress("%d seeds passed and %d failed; now in %s".formatted(passed, failures.size(), names));
        }
    }

    boolean hasFailures() {
        return !failures.isEmpty();
    }

    void printSummary() {
        out.printf("%nSeeds by class%n");
        seeds.forEach((test, count) -> out.printf("%9d  %s%n", count, test.replaceFirst(" .*\\.", " ")));
        if (seeds.containsValue(0L)) {
            out.println("A class with 0 seeds was skipped, or the time was too short to reach it.");
        }
        if (hasFailures()) {
            out.printf("%nTo repeat each failure%n");
            failures.forEach(failure -> out.println("  " + failure));
        }
        out.printf("%n%d passed, %d failed%n", passed, failures.size());
        out.printf("Each was one test with one new seed. They took %s minutes.%n", Report.minutes(elapsed()));
    }

    private void progress(String text) {
        lastProgress = elapsed();
        out.printf("[%5s of %s] %s%n", Report.minutes(lastProgress), Report.minutes(time), text);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - started);
    }
}
