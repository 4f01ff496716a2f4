package kontor.testrunner;

import java.io.PrintWriter;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Writes an {@link Activity} whenever a test starts or ends, so that the runner can tell which one hangs. */
record ActivityRecorder(PrintWriter activities) implements TestExecutionListener {
    @Override
    public void executionStarted(TestIdentifier test) {
        var name = test.getLegacyReportingName();
        if (Discovery.isClass(test)) {
            System.err.println("Running " + name);
        }
        write(test, test.isTest() ? name : "the set-up of " + name, ownTimeout(test));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (!Discovery.isClass(test)) {
            write(test, "the set-up or clean-up after " + test.getLegacyReportingName(), Duration.ZERO);
        }
    }

    private void write(TestIdentifier test, String description, Duration timeout) {
        if (test.getParentId().isPresent()) {
            var name = Discovery.className(test);
            activities.println(new Activity(name, name, description, timeout).toLine());
            activities.flush();
        }
    }

    private static Duration ownTimeout(TestIdentifier test) {
        if (!(test.getSource().orElse(null) instanceof MethodSource method)) {
            return Duration.ZERO;
        }
        return AnnotationSupport.findAnnotation(method.getJavaMethod(), Timeout.class)
                .or(() -> AnnotationSupport.findAnnotation(method.getJavaClass(), Timeout.class))
                .map(timeout -> Duration.of(timeout.value(), timeout.unit().toChronoUnit()))
                .orElse(Duration.ZERO);
    }
}
