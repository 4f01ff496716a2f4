package kontor.node.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.node.Patience;
import kontor.node.access.Caller;
import kontor.seeds.ShortLivedJvm;
import kontor.testkit.FreePorts;

/** The packaged node as a process: started on a folder and port, killed without warning, started again. */
final class NodeProcess implements AutoCloseable {
    /** The root of the sources. */
    static final Path ROOT = root();
    /** The packaged node. */
    static final Path JAR = ROOT.resolve("runtime/node/target/kontor-node.jar");

    static final List<String> FLAGS =
            Stream.concat(Stream.of("-Xmx512m"), ShortLivedJvm.FLAGS.stream()).toList();

    private static final String LAUNCHERS_FLAGS = "@" + ROOT.resolve("runtime/dist/src/lib/java.options");
    private static final Duration START = Patience.LONG;
    private static final int RESTARTS = 3;
    /** The shards were not ready in time, the other nodes did not answer, or Cassandra did not: as the last words, not as a warning. */
    private static final Pattern START_TIMED_OUT = Pattern.compile("(?m)^(?!\\d{4}-).*KON-(1034|1205|3502)");

    private static final Duration STOP = Patience.USUAL;

    private final Path folder;
    private final int port;
    private final List<Path> businesses;
    private final Map<String, String> environment;
    private List<String> flags;
    private Path jar;
    private final HttpClient http =
            HttpClient.newBuilder().connectTimeout(Patience.USUAL).build();
    private List<String> options = List.of();
    private Process process;
    /** The length of the log before the last launch. */
    private int earlierLog;

    /** Starts the node of a jar, which may be that of an earlier release, and does not wait for it. */
    NodeProcess(Path jar, Path folder, List<Path> businesses, Map<String, String> environment, List<String> flags)
            throws IOException {
        this.jar = jar;
        this.folder = folder;
        this.port = FreePorts.one();
        this.businesses = businesses;
        this.environment = environment;
        this.flags = flags;
        this.process = launch();
    }

    /** Starts a node with these businesses and waits until it is ready. */
    static NodeProcess start(Path folder, List<Path> businesses, Map<String, String> environment) throws IOException {
        var node = launch(folder, businesses, environment, FLAGS);
        node.awaitReady();
        return node;
    }

    /** Starts a node with these flags of its JVM and does not wait for it. */
    static NodeProcess launch(Path folder, List<Path> businesses, Map<String, String> environment, List<String> flags)
            throws IOException {
        var all = new ArrayList<>(flags);
        all.addAll(StartUpCache.flags());
        return launchPlain(folder, businesses, environment, all);
    }

    /** Like {@code launch}, but with exactly these flags. */
    static NodeProcess launchPlain(
            Path folder, List<Path> businesses, Map<String, String> environment, List<String> flags)
            throws IOException {
        return new NodeProcess(JAR, folder, businesses, environment, flags);
    }

    /** Executes a command of the packaged jar, which must succeed, and returns its standard output. */
    static byte[] command(Path folder, Map<String, String> environment, List<String> arguments) throws IOException {
        var command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(FLAGS);
        command.add(LAUNCHERS_FLAGS);
        command.addAll(StartUpCache.flags());
        command.addAll(List.of("-jar", JAR.toString()));
        command.addAll(arguments);
        var errors = Files.createTempFile(folder, "command", ".log");
        var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectError(errors.toFile());
        builder.environment().putAll(environment);
        var process = builder.start();
        var printed = process.getInputStream().readAllBytes();
        if (process.onExit().join().exitValue() != 0) {
            throw new IllegalStateException(arguments + " has failed:\n" + Files.readString(errors));
        }
        return printed;
    }

    /** The jars of the SaaS business. */
    static List<Path> saas() {
        return List.of(jar("business-examples/saas"), jar("business-examples/vocabulary"));
    }

    /** The jars of the newsletter business. */
    static List<Path> newsletter() {
        return List.of(jar("business-examples/newsletter"), jar("business-examples/vocabulary"));
    }

    /** The jars of all example businesses. */
    static List<Path> examples() {
        return Stream.of("apifirst", "marketplace", "newsletter", "patterns", "saas", "shop", "vocabulary")
                .map(name -> jar("business-examples/" + name))
                .toList();
    }

    private static Path root() {
        var folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("ARCHITECTURE.md")) && !Files.exists(folder.resolve("kontor"))) {
            folder = folder.getParent();
        }
        return folder;
    }

    private static Path jar(String module) {
        try (Stream<Path> files = Files.list(ROOT.resolve(module).resolve("target"))) {
            return files.filter(file -> file.getFileName().toString().matches("kontor-.*\\d\\.jar"))
                    // The jar of an earlier version stays until mvn clean.
                    .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
                    .orElseThrow(() -> new IllegalStateException("no jar in " + module + "/target; run mvn -B verify"));
        } catch (IOException e) {
            throw new IllegalStateException("no " + module + "/target; run mvn -B verify", e);
        }
    }

    private Process launch() throws IOException {
        var command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), LAUNCHERS_FLAGS));
        command.addAll(flags);
        command.addAll(List.of(
                "-jar",
                jar.toString(),
                "run",
                "--data",
                folder.resolve("data").toString(),
                "--port",
                Integer.toString(port)));
        command.addAll(options);
        businesses.forEach(jar -> command.addAll(List.of("--business", jar.toString())));
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve("node.log").toFile()));
        builder.environment().putAll(environment);
        return builder.start();
    }

    void awaitReady() throws IOException {
        var until = System.nanoTime() + START.toNanos();
        int restarts = 0;
        while (!isReady()) {
            if (!process.isAlive() && wasHeldUp() && restarts++ < RESTARTS) {
                System.err.println("NodeProcess: the start in " + folder + " timed out, and is repeated");
                relaunch();
            }
            if (!process.isAlive() || System.nanoTime() > until) {
                throw new IllegalStateException("the node is not ready; its log:\n" + log());
            }
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
        }
    }

    /** Whether a node of a cluster gave up its start at one of its own timeouts. Its supervisor would start it again. */
    private boolean wasHeldUp() throws IOException {
        return environment.containsKey("KONTOR_CLUSTER_PORT")
                && START_TIMED_OUT.matcher(log().substring(earlierLog)).find();
    }

    private boolean isReady() {
        try {
            return get("/health/ready").statusCode() == 200;
        } catch (IOException e) {
            return false;
        }
    }

    /** The process's output so far. */
    String log() throws IOException {
        var log = folder.resolve("node.log");
        return Files.exists(log) ? Files.readString(log) : "";
    }

    /** Waits for a text in the output. The node prints its summary just after it has become ready. */
    void awaitOutput(String text) {
        Caller.await(() -> {
            try {
                return log().contains(text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** Kills the process as a power cut would: no handler of it runs. */
    void kill() {
        process.destroyForcibly();
        awaitExit(STOP);
    }

    /** Asks the process to stop, and waits until it has. */
    int stop() {
        return stop(STOP);
    }

    int stop(Duration limit) {
        process.destroy();
        return awaitExit(limit);
    }

    private int awaitExit(Duration limit) {
        try {
            if (!process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
                throw new IllegalStateException("the node did not end within " + limit.toSeconds() + " s");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Starts the process again on the same folder and port. */
    void restart() throws IOException {
        relaunch();
        awaitReady();
    }

    /** Like {@link #restart}, with another jar and other flags of its JVM from then on. */
    void restartAs(Path other, List<String> itsFlags) throws IOException {
        jar = other;
        flags = itsFlags;
        restart();
    }

    /** Like {@link #restart}, with more options of {@code run} for this start. */
    void restartWith(String... more) throws IOException {
        options = List.of(more);
        restart();
        options = List.of();
    }

    /** Starts the process again on the same folder and port, and does not wait for it. */
    void relaunch() throws IOException {
        earlierLog = log().length();
        process = launch();
    }

    /** Stops the process where it is, as a long pause of its machine would. */
    void pause() {
        signal("STOP");
    }

    /** Resumes a paused process. */
    void resume() {
        signal("CONT");
    }

    private void signal(String name) {
        try {
            var kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                    .inheritIO()
                    .start();
            if (kill.waitFor() != 0) {
                throw new IllegalStateException("kill -" + name + " of " + process.pid() + " failed");
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The number of shards that run on this node. */
    int shards() {
        var members = new Caller(url().toString(), "")
                .get("/cluster")
                .json()
                .path("items")
                .valueStream();
        return members.filter(member -> member.path("self").asBoolean())
                .mapToInt(member -> member.path("shards").asInt())
                .sum();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    Map<String, String> environment() {
        return environment;
    }

    Path jar() {
        return jar;
    }

    long pid() {
        return process.pid();
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + port);
    }

    HttpResponse<String> get(String path) throws IOException {
        return send(request(path).GET().build());
    }

    HttpResponse<String> post(String path, String json, String... headers) throws IOException {
        var request = request(path).header("content-type", "application/json");
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        return send(request.POST(HttpRequest.BodyPublishers.ofString(json)).build());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(Patience.USUAL);
    }

    HttpResponse<String> send(HttpRequest request) throws IOException {
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        } catch (ConnectException e) {
            // Dozens of clients that retry at once would cost as much as the start that they wait for.
            LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
            throw e;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        http.shutdownNow();
    }
}
