package kontor.testrunner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** A {@link Batch} that runs in its own JVM. */
final class BatchProcess {
    /** Only a parent process learns the processor time of a JVM together with that of the nodes and servers that it started. */
    private static final String TIMED = "\"$@\"; status=$?; times >\"$0\"; exit $status";

    private static final Pattern TIME = Pattern.compile("(\\d+)m(\\d+)[.,]");
    private static final int LOG_TAIL = 30;

    private final Batch batch;
    private final Path folder;
    private final Process process;
    private final long started = System.nanoTime();
    private final Map<String, TestClass> unfinished = new LinkedHashMap<>();
    private int linesRead;

    BatchProcess(Batch batch, Path folder) throws IOException {
        this.batch = batch;
        this.folder = Files.createDirectories(folder);
        batch.tests().forEach(test -> unfinished.put(test.name(), test));
        Files.writeString(folder.resolve(TestJvm.RESULTS), "");
        Files.deleteIfExists(folder.resolve("TEST-junit-jupiter.xml"));
        Files.writeString(folder.resolve("times"), "");
        process = new ProcessBuilder(command())
                .directory(batch.module().folder().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile())
                .start();
        process.getOutputStream().close();
    }

    private List<String> command() {
        var command = new ArrayList<>(
                List.of("bash", "-c", TIMED, folder.resolve("times").toString()));
        if (batch.group() == Group.CORE || batch.group() == Group.INTEGRATION) {
            // The checks should report first, and the nodes of a cluster must not miss their heartbeats.
            command.addAll(List.of("nice", "-n", "3"));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(batch.javaArguments(folder));
        return command;
    }

    Batch batch() {
        return batch;
    }

    Collection<TestClass> unfinished() {
        return unfinished.values();
    }

    /** The slots that it needs now. Its last classes leave room for the next batch. */
    int slots() {
        return Math.min(batch.width(), unfinished.size());
    }

    /** Reports the classes that have ended since the last call, and returns whether the batch is over. */
    boolean poll(Report report) throws IOException {
        boolean exited = !process.isAlive();
        var text = Files.readString(folder.resolve(TestJvm.RESULTS));
        for (var line : text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .skip(linesRead)
                .toList()) {
            linesRead++;
            var result = ClassResult.fromLine(line);
            report.classEnded(
                    batch, Objects.requireNonNull(unfinished.remove(result.name()), result.name()), result, log());
        }
        if (exited) {
            reportExit(report);
        }
        return exited;
    }

    private void reportExit(Report report) throws IOException {
        if (!unfinished.isEmpty() || process.exitValue() != 0) {
            var output = new String(Files.readAllBytes(log()), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            var reason = "The JVM exited with status %d, and %d test classes had not finished.\n%s"
                    .formatted(
                            process.exitValue(),
                            unfinished.size(),
                            String.join("\n", output.subList(Math.max(0, output.size() - LOG_TAIL), output.size())));
            report.jvmFailed(batch, unfinished.isEmpty() ? batch.tests() : unfinished.values(), reason, log());
        }
        report.batchEnded(batch, Duration.ofNanos(System.nanoTime() - started), processorTime());
    }

    private Duration processorTime() throws IOException {
        return TIME.matcher(Files.readString(folder.resolve("times")))
                .results()
                .map(time ->
                        Duration.ofMinutes(Long.parseLong(time.group(1))).plusSeconds(Long.parseLong(time.group(2))))
                .reduce(Duration.ZERO, Duration::plus);
    }

    private Path log() {
        return folder.resolve("output.log");
    }
}
