package kontor.testrunner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The threads of a test JVM that hangs, and of the nodes and servers that it has started. */
final class ThreadDumps {
    private static final Duration ANSWER = Duration.ofSeconds(20);
    private static final int THREAD_LINES = 25;

    private ThreadDumps() {}

    /** Writes all threads to a file. Returns those that are in this class, followed by the others in Kontor's code. */
    static String take(List<ProcessHandle> processes, Path file, String className)
            throws IOException, InterruptedException {
        Files.writeString(file, "");
        for (var process : processes) {
            var command = process.info().command().orElse("");
            Files.writeString(file, "Process " + process.pid() + " " + command + "\n\n", StandardOpenOption.APPEND);
            if (command.endsWith("/java")) {
                append(process, file);
            }
        }
        return Stream.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n\n", -1))
                .filter(thread -> thread.contains("at " + className) || thread.contains("at kontor."))
                .filter(thread -> thread.contains("at " + className) || !thread.startsWith("\"main\""))
                .sorted(Comparator.comparing(thread -> !thread.contains("at " + className)))
                .map(ThreadDumps::shortened)
                .collect(Collectors.joining("\n"));
    }

    private static void append(ProcessHandle jvm, Path file) throws IOException, InterruptedException {
        var jcmd = new ProcessBuilder(JvmProcess.jdkTool("jcmd"), Long.toString(jvm.pid()), "Thread.print")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(file.toFile()))
                .start();
        if (!jcmd.waitFor(ANSWER)) {
            jcmd.destroyForcibly();
        }
    }

    private static String shortened(String thread) {
        return thread.lines()
                .takeWhile(line -> !line.contains("at org.junit.platform."))
                .limit(THREAD_LINES)
                .collect(Collectors.joining("\n"));
    }
}
