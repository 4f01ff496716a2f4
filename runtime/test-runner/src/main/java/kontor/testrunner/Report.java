package kontor.testrunner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the progress of a run and each failure as it happens, and at the end where the time went. */
final class Report {
    private static final int SLOWEST = 20;
    private static final int FAILURE_LINES = 60;
    private static final int SUMMARY_LINES = 5;
    private static final int SUMMARY_FRAMES = 2;
    private static final int SUMMARY_WIDTH = 160;
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private record Ended(Batch batch, TestClass test, ClassResult result) {}

    private record Cost(Batch batch, Duration elapsed, Duration processor) {}

    private final PrintStream out;
    private final FailedClasses memory;
    private final int planned;
    private final long started = System.nanoTime();
    private final List<Ended> classes = new ArrayList<>();
    private final List<Cost> costs = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private Duration lastProgress = Duration.ZERO;

    Report(PrintStream out, FailedClasses memory, int planned) {
        this.out = out;
        this.memory = memory;
        this.planned = planned;
    }

    void classEnded(Batch batch, TestClass test, ClassResult result, Path log) throws IOException {
        classes.add(new Ended(batch, test, result));
        var verdict = result.hasFailed() ? "FAILED" : result.passed() == 0 ? "skipped" : "ok";
        progress("%-7s %s %s (%d s)"
                .formatted(
                        verdict, test.module(), test.simpleName(), result.time().toSeconds()));
        if (result.hasFailed()) {
            result.failures().forEach(failure -> printFailure(test.module() + " " + test.simpleName(), failure, log));
            memory.failed(test, batch.properties());
        } else {
            memory.passed(test, batch.properties());
        }
    }

    void jvmFailed(Batch batch, Collection<TestClass> toRepeat, String reason, Path log) throws IOException {
        progress("FAILED  " + batch.name());
        printFailure(batch.name(), reason, log);
        for (var test : toRepeat) {
            memory.failed(test, batch.properties());
        }
    }

    void batchEnded(Batch batch, Duration elapsed, Duration processor) {
        costs.add(new Cost(batch, elapsed, processor));
    }

    void stillRunning(List<TestClass> tests) {
        if (elapsed().minus(lastProgress).compareTo(SILENCE) > 0) {
            var names = tests.stream().map(TestClass::simpleName).limit(5).collect(Collectors.joining(", "));
            progress("waiting for " + names + (tests.size() > 5 ? " and others" : ""));
        }
    }

    /** Adds the times of the classes, and 0 for those that were skipped. One that has failed did only a part of its work. */
    void addTimesTo(Times times) {
        for (var ended : classes) {
            var result = ended.result();
            if (!result.hasFailed()) {
                long seconds = result.passed() == 0 ? 0 : result.time().toSeconds() + 1;
                times.put(ended.test(), ended.batch().tier(), seconds);
            }
        }
    }

    boolean hasFailures() {
        return !failures.isEmpty();
    }

    void printSummary() {
        printCosts();
        printList(
                "Slowest classes",
                classes.stream()
                        .sorted(Comparator.comparing(
                                        (Ended ended) -> ended.result().time())
                                .reversed())
                        .limit(SLOWEST)
                        .map(ended -> "%6s  %s %s"
                                .formatted(
                                        minutes(ended.result().time()),
                                        ended.test().module(),
                                        ended.test().simpleName()))
                        .toList());
        var skipped = classes.stream()
                .flatMap(ended -> ended.result().skipped().stream()
                        .map(reason -> ended.test().simpleName() + " " + reason))
                .toList();
        printList("Skipped", skipped);
        printList("Failed", failures);
        int passed = classes.stream().mapToInt(ended -> ended.result().passed()).sum();
        out.printf("%n%d passed, %d failed, %d skipped%n", passed, failures.size(), skipped.size());
        out.printf(
                "Test classes that ran, by group: %s. They took %s minutes.%n", classesByGroup(), minutes(elapsed()));
    }

    private String classesByGroup() {
        var counts = classes.stream()
                .collect(Collectors.groupingBy(ended -> ended.batch().group(), TreeMap::new, Collectors.counting()));
        return counts.isEmpty()
                ? "none"
                : counts.entrySet().stream()
                        .map(count -> count.getKey().label() + " " + count.getValue())
                        .collect(Collectors.joining(", "));
    }

    private void printCosts() {
        var row = "%-48s %7s %8s %10s%n";
        out.printf("%n" + row, "Time by module (minutes)", "classes", "elapsed", "processor");
        costs.stream()
                .sorted(Comparator.comparing(Cost::processor).reversed())
                .forEach(cost -> out.printf(
                        row,
                        "  " + cost.batch().name(),
                        cost.batch().tests().size(),
                        minutes(cost.elapsed()),
                        minutes(cost.processor())));
        var processor = costs.stream().map(Cost::processor).reduce(Duration.ZERO, Duration::plus);
        out.printf(row, "  all, side by side", planned, minutes(elapsed()), minutes(processor));
    }

    private void printList(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            out.printf("%n%s%n", title);
            lines.forEach(line -> out.println("  " + line));
        }
    }

    private void printFailure(String where, String failure, Path log) {
        failures.add(where + ": " + summaryOf(failure));
        printDetails(out, failure, log);
    }

    static void printDetails(PrintStream out, String failure, Path log) {
        failure.lines().limit(FAILURE_LINES).forEach(line -> out.println("    " + line));
        out.println("    The whole output is in " + log);
    }

    /** The test, the beginning of its error, and the first frames in Kontor's code. Many CI systems show only the end of a log. */
    private static String summaryOf(String failure) {
        var message = failure.lines()
                .takeWhile(line -> !line.startsWith("\tat "))
                .filter(line -> !line.isBlank())
                .limit(SUMMARY_LINES);
        var frames =
                failure.lines().filter(line -> line.startsWith("\tat kontor.")).limit(SUMMARY_FRAMES);
        return Stream.concat(message, frames)
                .map(line -> line.substring(0, Math.min(line.length(), SUMMARY_WIDTH))
                        .strip())
                .collect(Collectors.joining("\n      "));
    }

    private void progress(String text) {
        lastProgress = elapsed();
        out.printf("[%5s %3d/%d] %s%n", minutes(lastProgress), classes.size(), planned, text);
    }

    private Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - started);
    }

    static String minutes(Duration time) {
        return "%d:%02d".formatted(time.toMinutes(), time.toSecondsPart());
    }
}
