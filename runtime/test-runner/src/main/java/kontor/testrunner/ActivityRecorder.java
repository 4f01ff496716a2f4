package kontor.testrunner;

import java.io.PrintWriter;
import java.lang.reflect.AnnotatedElement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Writes an {@link Activity} whenever a test starts or ends, so that the runner can tell which one hangs. */
record ActivityRecorder(PrintWriter activities) implements TestExecutionListener {
    private static final ClassValue<List<AnnotatedElement>> FIXTURES = new ClassValue<>() {
        @Override
        protected List<AnnotatedElement> computeValue(Class<?> type) {
            return withFixtures(type).toList();
        }
    };

    @Override
    public void executionStarted(TestIdentifier test) {
        var name = test.getLegacyReportingName();
        if (Discovery.isClass(test)) {
            System.err.println("Running " + name);
        }
        write(test, test.getSource().orElse(null) instanceof MethodSource ? name : "the set-up of " + name);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (!Discovery.isClass(test)) {
            write(test, "the set-up or clean-up after " + test.getLegacyReportingName());
        }
    }

    private void write(TestIdentifier test, String description) {
        // The dynamic tests of a factory share its timeout, because there may be no end to them.
        boolean isDynamic = test.getUniqueIdObject().getLastSegment().getType().startsWith("dynamic-");
        if (test.getParentId().isPresent() && !isDynamic) {
            var name = Discovery.className(test);
            activities.println(new Activity(name, name, description, ownTimeout(test)).toLine());
        }
    }

    /** The longest {@code @Timeout} of a test, of its classes, and of their methods that set it up or clean up. */
    static Duration ownTimeout(TestIdentifier test) {
        Stream<AnnotatedElement> parts = switch (test.getSource().orElse(null)) {
            case MethodSource method ->
                Stream.concat(Stream.of(method.getJavaMethod()), FIXTURES.get(method.getJavaClass()).stream());
            case ClassSource type -> FIXTURES.get(type.getJavaClass()).stream();
            case null, default -> Stream.empty();
        };
        return parts.flatMap(part -> AnnotationSupport.findAnnotation(part, Timeout.class).stream())
                .map(timeout -> Duration.of(timeout.value(), timeout.unit().toChronoUnit()))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    private static Stream<AnnotatedElement> withFixtures(Class<?> type) {
        var fixtures =
                AnnotationSupport.findAnnotatedMethods(type, Timeout.class, HierarchyTraversalMode.TOP_DOWN).stream()
                        .filter(method -> !AnnotationSupport.isAnnotated(method, Testable.class));
        var outer = Stream.<Class<?>>ofNullable(type.getEnclosingClass()).flatMap(ActivityRecorder::withFixtures);
        return Stream.concat(Stream.of(type), Stream.concat(fixtures, outer));
    }
}
