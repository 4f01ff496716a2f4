package kontor.testrunner;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.reporting.legacy.xml.LegacyXmlReportGeneratingListener;

/** The main class of a JVM that runs tests. Its arguments are a folder for the results, and the test classes. */
final class TestJvm {
    static final String RESULTS = "results.tsv";
    static final String ACTIVITIES = "activities.tsv";

    private static final Duration SHUTDOWN = Duration.ofMinutes(1);

    /** What a test JVM does with its arguments. It returns false if JUnit failed outside the classes. */
    interface Job {
        boolean run(Path folder, List<String> classes) throws IOException;
    }

    private TestJvm() {}

    static void main(String[] arguments) {
        exitAfter(arguments, TestJvm::run);
    }

    static void exitAfter(String[] arguments, Job job) {
        int status = 1;
        try {
            status = job.run(Path.of(arguments[0]), Stream.of(arguments).skip(1).toList()) ? 0 : 1;
        } catch (Throwable failure) {
            failure.printStackTrace(System.err);
        }
        // Threads, processes and shutdown hooks that a test has left behind must not hold up the run.
        Thread.ofPlatform().daemon().start(TestJvm::haltLater);
        System.exit(status);
    }

    private static boolean run(Path folder, List<String> classes) throws IOException {
        var request = request(DiscoverySelectors.selectClassesByName(classes))
                .configurationParameter(ClassOrderer.DEFAULT_ORDER_PROPERTY_NAME, PlannedOrder.class.getName())
                .configurationParameter(PlannedOrder.CLASSES, String.join(" ", classes))
                .build();
        try (var results = writer(folder, RESULTS);
                var activities = writer(folder, ACTIVITIES)) {
            var recorder = new ResultRecorder(result -> results.println(result.toLine()));
            var xml = new LegacyXmlReportGeneratingListener(
                    folder, new PrintWriter(System.err, true, StandardCharsets.UTF_8));
            LauncherFactory.create().execute(request, recorder, new ActivityRecorder(activities), xml);
            return !recorder.engineFailed();
        }
    }

    static LauncherDiscoveryRequestBuilder request(List<? extends DiscoverySelector> selectors) {
        return LauncherDiscoveryRequestBuilder.request()
                .selectors(selectors)
                .filters(new Selection(System::getProperty).filters());
    }

    /** Flushes each line. It uses a file stream, because a channel would be closed by a test that leaves its thread interrupted. */
    static PrintWriter writer(Path folder, String name) throws IOException {
        return new PrintWriter(new FileOutputStream(folder.resolve(name).toFile()), true, StandardCharsets.UTF_8);
    }

    private static void haltLater() {
        try {
            Thread.sleep(SHUTDOWN);
        } catch (InterruptedException _) {
            return;
        }
        System.err.println("The JVM's shutdown hooks did not finish within " + SHUTDOWN.toSeconds() + " s.");
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(1);
    }
}
