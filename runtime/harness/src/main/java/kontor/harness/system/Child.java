package kontor.harness.system;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/** A process that the benchmark has started, with its output in a file. */
public final class Child implements AutoCloseable {
    /** The Java that runs the benchmark, and with it every contender. */
    public static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final Duration STOPPING = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(10);
    private static final int LAST_LINES = 25;
    private static final Set<Child> RUNNING = ConcurrentHashMap.newKeySet();

    private final String name;
    private final Process process;
    private final Path log;

    private Child(String name, Process process, Path log) {
        this.name = name;
        this.process = process;
        this.log = log;
    }

    /** Starts a command in a folder, where its output goes to {@code NAME.log}. */
    public static Child start(String name, Path folder, List<String> command, Map<String, String> environment) {
        var log = folder.resolve(name + ".log");
        var builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        // A shell that is set up for a real node must not make a benchmark write to its store, or send its mail.
        builder.environment().keySet().removeIf(key -> key.matches("(KONTOR_|OTEL_|RESTATE_|PG).*"));
        builder.environment().putAll(environment);
        try {
            var child = new Child(name, builder.start(), log);
            RUNNING.add(child);
            return child;
        } catch (IOException e) {
            throw BenchException.failed(name + " cannot be started", e);
        }
    }

    /** Runs a command to its end, which must be a success, and returns its output. */
    public static String run(String name, Path folder, List<String> command, Map<String, String> environment) {
        try (var child = start(name, folder, command, environment)) {
            if (!child.awaitEnd(TIMEOUT) || child.process.exitValue() != 0) {
                throw child.failure("failed");
            }
            return child.output();
        }
    }

    /** The process. */
    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Everything that it has printed. */
    public String output() {
        return Folders.read(log);
    }

    /** Waits until it is ready; fails with the end of its output if it ends before. */
    public void awaitReady(BooleanSupplier ready) {
        long began = System.nanoTime();
        while (!ready.getAsBoolean()) {
            requireAlive();
            if (System.nanoTime() - began > TIMEOUT.toNanos()) {
                throw failure("is not ready after " + TIMEOUT.toMinutes() + " minutes");
            }
            Time.pause(POLL);
        }
    }

    /** Fails with the end of its output if it has ended. */
    public void requireAlive() {
        if (!process.isAlive()) {
            throw failure("has ended with exit code " + process.exitValue());
        }
    }

    private BenchException failure(String what) {
        var lines = output().lines().toList();
        var last = lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size());
        return BenchException.failed(name + " " + what + "; its last output:\n" + String.join("\n", last));
    }

    /** Ends it and its children at once, as {@code kill -9} does. */
    public void kill() {
        var children = process.descendants().toList();
        process.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        awaitEnd(STOPPING);
        RUNNING.remove(this);
    }

    /** Asks it to stop, so that a profiler can write its file, and kills it if it does not. */
    @Override
    public void close() {
        stop(STOPPING);
    }

    /** Asks it to stop, and kills it if it has not done so in time. */
    public void stop(Duration timeout) {
        process.destroy();
        awaitEnd(timeout);
        kill();
    }

    static void killAll() {
        List.copyOf(RUNNING).forEach(Child::kill);
    }

    private boolean awaitEnd(Duration timeout) {
        try {
            return process.waitFor(timeout);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
