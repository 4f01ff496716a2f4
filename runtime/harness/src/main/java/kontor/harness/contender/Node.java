package kontor.harness.contender;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.harness.load.Http;
import kontor.harness.system.Child;
import kontor.harness.system.Folders;
import kontor.harness.system.Time;
import kontor.testkit.FreePorts;

/** The process of a node, started as people start it. It keeps its port and data when it is started again. */
public final class Node implements AutoCloseable {
    private static final Duration STOPPING = Duration.ofSeconds(60);

    private final Path folder;
    private final List<String> arguments = new ArrayList<>();
    private final Map<String, String> environment;
    private final Http http = Http.local(FreePorts.one());
    private Build build;
    private Child process;
    private long launched;
    private double readySeconds;

    /** Starts a node with its data and log in a folder, and waits until it is ready. */
    public Node(Build build, List<Path> businesses, Path folder, Map<String, String> environment) {
        this.build = build;
        this.folder = folder;
        this.environment = new HashMap<>(environment);
        arguments.addAll(List.of("--data", folder.resolve("data").toString()));
        arguments.addAll(List.of("--port", Integer.toString(http.address().getPort())));
        businesses.forEach(jar ->
                arguments.addAll(List.of("--business", build.business(jar).toString())));
        process = launch();
        awaitReady();
    }

    private Child launch() {
        var command = new ArrayList<>(build.command("run"));
        command.addAll(arguments);
        launched = System.nanoTime();
        return Child.start("node", folder, command, build.environment(environment));
    }

    private void awaitReady() {
        // Requests would take processor time from the start.
        process.awaitReady(() -> process.output().contains("Kontor runs at") && http.answers("/health/ready"));
        readySeconds = Time.secondsSince(launched);
    }

    /** Its HTTP API. */
    public Http http() {
        return http;
    }

    /** The seconds from its last launch until it was ready. */
    public double readySeconds() {
        return readySeconds;
    }

    /** Its process; fails if that has ended. */
    public ProcessHandle handle() {
        process.requireAlive();
        return process.handle();
    }

    /** Ends it with {@code kill -9}. */
    public void kill() {
        process.kill();
    }

    /** Asks it to stop, and allows it the time that the manual asks for. */
    public void stop() {
        process.stop(STOPPING);
    }

    /** Makes it another build from its next start on. */
    public void install(Build next) {
        build = next;
    }

    /** Gives it a version of the application from its next start on. */
    public void label(String appVersion) {
        environment.put("KONTOR_APP_VERSION", appVersion);
    }

    /** Starts it after it has ended, and waits until it is ready. */
    public void restart() {
        process = launch();
        awaitReady();
    }

    /** The heap in use after a full collection, in MB. */
    public double heapMegabytes() {
        var jcmd = Child.JAVA_HOME.resolve("bin/jcmd").toString();
        Child.run("jcmd", folder, List.of(jcmd, Long.toString(handle().pid()), "GC.run"), Map.of());
        return Metrics.of(List.of(http)).sum("jvm_memory_used_bytes", "area=\"heap\"") / (1 << 20);
    }

    /** The pages in use of its embedded store, wherever they are yet, with its files and the keys of personal data. */
    double storedBytes() {
        var data = folder.resolve("data");
        long pages = new Database("jdbc:sqlite:" + data.resolve("kontor.db").toUri() + "?mode=ro")
                .number("SELECT (page_count - freelist_count) * page_size"
                        + " FROM pragma_page_count, pragma_freelist_count, pragma_page_size");
        return (double) pages + Folders.bytes(data.resolve("files")) + Folders.bytes(data.resolve("personal-keys"));
    }

    /** Runs a command of its installation that calls it, and returns the output. */
    public String call(String name, String... arguments) {
        var call = new ArrayList<>(build.command(name));
        call.addAll(List.of(arguments));
        call.addAll(List.of("--url", "http://127.0.0.1:" + http.address().getPort()));
        return Child.run(name, folder, call, build.environment(Map.of()));
    }

    @Override
    public void close() {
        process.close();
    }
}
