package kontor.testrunner;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One run of {@code ./kontor test} after its build. It exits with 1 if a test failed, and with 2 if it could not start. */
record TestRun(Path root, Options options, PrintStream out) {
    static void main(String[] arguments) throws IOException {
        var main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            main.interrupt();
            cleanUp();
        }));
        try {
            System.exit(new TestRun(Path.of("").toAbsolutePath(), Options.parse(List.of(arguments)), System.out).run());
        } catch (InterruptedException _) {
            // The JVM is shutting down, and no further batch may start.
        }
    }

    /** An interrupted run must not leave nodes and databases behind. The test JVMs get a few seconds to stop their own. */
    private static void cleanUp() {
        var all = ProcessHandle.current().descendants().toList();
        if (!all.isEmpty()) {
            System.out.println("Interrupted. To run the classes that failed or did not finish: ./kontor test --failed");
            ProcessHandle.current().children().flatMap(ProcessHandle::children).forEach(ProcessHandle::destroy);
            CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                    .completeOnTimeout(null, 5, TimeUnit.SECONDS)
                    .join();
            all.forEach(ProcessHandle::destroyForcibly);
        }
        // ./kontor took this lock before the build, and was then replaced by this process.
        new File("target/tests.lock").delete();
    }

    int run() throws IOException, InterruptedException {
        var reports = Files.createDirectories(root.resolve("target/test-reports"));
        try {
            var failed = new FailedClasses(reports.resolve("failed.properties"));
            var batches = new Planner(root, options, failed).batches();
            return batches.isEmpty() ? nothingToRun(failed) : run(batches, failed, reports);
        } catch (Refusal refusal) {
            out.println(refusal.getMessage());
            return 2;
        }
    }

    private int run(List<Batch> batches, FailedClasses failed, Path reports) throws IOException, InterruptedException {
        var report = new Report(
                out,
                failed,
                batches.stream().mapToInt(batch -> batch.tests().size()).sum());
        if (!options.selection().splitsClasses()) {
            failed.planned(batches);
        }
        new BatchQueue(batches, options.slots(), reports).run(report);
        report.printSummary();
        out.println(advice());
        if (report.hasFailures()) {
            out.println("To repeat only the classes that failed: ./kontor test --failed");
        }
        return report.hasFailures() && !options.ignoresFailures() ? 1 : 0;
    }

    private int nothingToRun(FailedClasses failed) {
        if (options.scope() == Options.Scope.FAILED) {
            if (!failed.ids().isEmpty()) {
                throw new Refusal(
                        "These options select none of the failed classes: " + String.join(", ", failed.ids()));
            }
            out.println("No failed test class is left to repeat.");
        } else if (options.allowsNoTests()) {
            out.println("These options select no test.");
        } else {
            throw new Refusal("These options select no test. " + GroupRules.FILE
                    + " lists the groups, and --all runs each of them.");
        }
        return 0;
    }

    private String advice() {
        return switch (options.scope()) {
            case DEFAULT ->
                "To run the rest (whole nodes, PostgreSQL, Cassandra, S3, browser, Gradle, clusters):"
                        + " ./kontor setup && ./kontor test --integration";
            case INTEGRATION -> "To run the rest (checks, unit, simulator and example tests): ./kontor test";
            case ALL, FAILED -> "To run every test and the linters: .ci/run";
        };
    }
}
