package kontor.testrunner;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Collects JUnit's events in a test JVM, and hands on a {@link ClassResult} as each class ends. */
final class ResultRecorder implements TestExecutionListener {
    private static final Pattern FRAMEWORK_FRAME =
            Pattern.compile("(?m)^\\s+at (org\\.junit\\.|java\\.base/|kontor\\.testrunner\\.TestJvm).*\\R");

    private static final class Counts {
        final long started = System.nanoTime();
        final List<String> failures = new ArrayList<>();
        final List<String> skipped = new ArrayList<>();
        int passed;
    }

    private final Consumer<ClassResult> results;
    private final Map<String, Counts> running = new HashMap<>();
    private boolean engineFailed;

    ResultRecorder(Consumer<ClassResult> results) {
        this.results = results;
    }

    /** Whether something failed outside any class, such as the closing of a fixture that classes share. */
    synchronized boolean engineFailed() {
        return engineFailed;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (Discovery.isClass(test)) {
            running.put(Discovery.className(test), new Counts());
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, String reason) {
        countsOf(test).skipped.add(test.getLegacyReportingName() + ": " + reason);
        writeIfClass(test);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (test.getParentId().isEmpty()) {
            engineFailed |= result.getStatus() != TestExecutionResult.Status.SUCCESSFUL;
            result.getThrowable().ifPresent(failure -> System.err.println(stackTrace(failure)));
            return;
        }
        var counts = countsOf(test);
        var name = test.getLegacyReportingName();
        switch (result.getStatus()) {
            case SUCCESSFUL -> counts.passed += test.isTest() ? 1 : 0;
            case ABORTED ->
                counts.skipped.add(name + ": "
                        + result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
            case FAILED -> {
                counts.failures.add(name + "\n"
                        + result.getThrowable().map(ResultRecorder::stackTrace).orElse(""));
                // At once, because a failure often makes the clean-up of its class hang.
                System.err.println(counts.failures.getLast());
            }
        }
        writeIfClass(test);
    }

    private void writeIfClass(TestIdentifier test) {
        if (Discovery.isClass(test)) {
            var counts = countsOf(test);
            var time = Duration.ofNanos(System.nanoTime() - counts.started);

            results.accept(
                    new ClassResult(Discovery.className(test), time, counts.passed, counts.failures, counts.skipped));
        }
    }

    private Counts countsOf(TestIdentifier test) {
        return running.computeIfAbsent(Discovery.className(test), _ -> new Counts());
    }

    private static String stackTrace(Throwable failure) {
        var text = new StringWriter();
        failure.printStackTrace(new PrintWriter(text));
        return FRAMEWORK_FRAME.matcher(text.toString()).replaceAll("");
    }
}
