package kontor.testrunner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/** One run of {@code ./kontor test} after its build. It exits with 1 if a test failed, and with 2 if it could not start. */
record TestRun(Path root, Options options, PrintStream out) {
    static void main(String[] arguments) throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(TestRun::killTests));
        System.exit(new TestRun(Path.of("").toAbsolutePath(), Options.parse(List.of(arguments)), System.out).run());
    }

    /** An interrupted run must not leave nodes and databases behind. */
    private static void killTests() {
        ProcessHandle.current().descendants().toList().forEach(ProcessHandle::destroyForcibly);
    }

    int run() throws IOException, InterruptedException {
        var reports = Files.createDirectories(root.resolve("target/test-reports"));
        try (var lock =
                FileChannel.open(reports.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (lock.tryLock() == null) {
                throw new Refusal(
                        "Another ./kontor test is running in " + root + ". Wait for it, or use a second checkout.");
            }
            var failed = new FailedClasses(reports.resolve("failed.properties"));
            var batches = new Planner(root, options, failed).batches();
            return batches.isEmpty() ? nothingToRun() : run(batches, failed, reports);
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
        new BatchQueue(batches, options.slots(), reports).run(report);
        report.printSummary();
        out.println(advice());
        if (report.hasFailures()) {
            out.println("To repeat only the classes that failed: ./kontor test --failed");
        }
        return report.hasFailures() && !options.ignoresFailures() ? 1 : 0;
    }

    private int nothingToRun() {
        if (options.scope() == Options.Scope.FAILED) {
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
