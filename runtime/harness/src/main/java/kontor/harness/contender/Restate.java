package kontor.harness.contender;

import static kontor.harness.load.Template.SLOT;

import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Sample;
import kontor.harness.system.BenchException;
import kontor.harness.system.Child;
import kontor.harness.system.Folders;
import kontor.harness.system.Tools;
import kontor.kernel.model.Json;
import kontor.testkit.FreePorts;

/** Restate's server with a program on its Java SDK, as it comes or with fewer partitions, which suits a small machine. */
public final class Restate implements Contender {
    private static final String TUNED_PARTITIONS = "4";

    private final boolean tuned;
    private final PeerProgram project;
    private final String version;
    private final Path data;
    private final Supplier<Child> launch;
    private final Child program;
    private final Http ingress = Http.local(FreePorts.one());
    private final Http admin = Http.local(FreePorts.one());
    private final Http mails = Http.local(FreePorts.one());
    private Child server;

    /** Installs the server from its npm package and builds the program, if necessary. */
    public static void prepare(Sources sources, Consumer<String> progress) {
        var project = sources.peer("restate");
        var wanted = Folders.read(project.resolve("package.json"));
        var folder = Folders.create(project.resolve("target/server"));
        if (!wanted.equals(Folders.read(folder.resolve("installed")))) {
            var npm = Tools.require("npm", "to install Restate's server", "npm");
            progress.accept("installing Restate's server into " + folder);
            Folders.write(folder.resolve("package.json"), wanted);
            // The package's only script reports the installation.
            Child.run("npm", folder, List.of(npm, "install", "--ignore-scripts", "--no-audit", "--no-fund"), Map.of());
            binary(sources);
            Folders.write(folder.resolve("installed"), wanted);
        }
        new PeerProgram(project).build(progress);
    }

    private static String binary(Sources sources) {
        var packages = sources.peer("restate").resolve("target/server/node_modules/@restatedev");
        return Folders.tree(packages).stream()
                .filter(file -> file.endsWith("bin/restate-server") && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> BenchException.missing("npm has installed no restate-server for this platform in "
                        + packages + "; Restate has one for Linux and macOS, on x64 and ARM"))
                .toString();
    }

    /** Starts server and program with their data in a folder, and registers the program. */
    public Restate(Sources sources, Path folder, boolean tuned) {
        this.tuned = tuned;
        project = new PeerProgram(sources.peer("restate"));
        var binary = binary(sources);
        version = Child.run("version", folder, List.of(binary, "--version"), Map.of())
                .strip();
        data = folder.resolve("data");
        var command = List.of(binary, "--no-logo", "--node-name", "bench", "--base-dir", data.toString());
        var environment = environment();
        launch = () -> Child.start("restate", folder, command, environment);
        server = launch.get();
        int port = FreePorts.one();
        program = project.start(folder, List.of(port, mails.address().getPort()), Map.of());
        program.awaitReady(() -> mails.answers("/mails"));
        server.awaitReady(() -> admin.answers("/health") && ingress.answers("/restate/health"));
        admin.post("/deployments", "{\"uri\":\"http://127.0.0.1:" + port + "\"}");
        server.awaitReady(() -> ingress.answers("/Signup/ready"));
    }

    private Map<String, String> environment() {
        var environment = new HashMap<String, String>();
        environment.put("RESTATE_DISABLE_TELEMETRY", "true");
        environment.put("DO_NOT_TRACK", "1");
        environment.put("RESTATE_LISTEN_MODE", "tcp");
        environment.put("RESTATE_BIND_IP", "127.0.0.1");
        environment.put("RESTATE_ADVERTISED_HOST", "127.0.0.1");
        environment.put("RESTATE_BIND_ADDRESS", "127.0.0.1:" + FreePorts.one());
        environment.put(
                "RESTATE_INGRESS__BIND_ADDRESS",
                "127.0.0.1:" + ingress.address().getPort());
        environment.put(
                "RESTATE_ADMIN__BIND_ADDRESS", "127.0.0.1:" + admin.address().getPort());
        if (tuned) {
            environment.put("RESTATE_DEFAULT_NUM_PARTITIONS", TUNED_PARTITIONS);
        }
        return environment;
    }

    @Override
    public String name() {
        return tuned ? "restate-tuned" : "restate";
    }

    @Override
    public String settings() {
        var partitions = tuned ? "default-num-partitions=" + TUNED_PARTITIONS : "default settings (24 partitions)";
        return version + ", " + partitions + ", fsync on, " + project.settings("sdk-java-http");
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(ingress.address());
    }

    @Override
    public List<ProcessHandle> processes() {
        server.requireAlive();
        program.requireAlive();
        return List.of(server.handle(), program.handle());
    }

    @Override
    public Sample counters() {
        return new Sample();
    }

    // The tables of its partitions, without its log. Their latest changes are in memory until the server stops.
    @Override
    public double storedBytes() {
        server.close();
        long bytes = Folders.tree(data.resolve("bench")).stream()
                .filter(file -> file.toString().endsWith(".sst"))
                .filter(file -> data.relativize(file).getName(1).toString().startsWith("db"))
                .mapToLong(Folders::bytes)
                .sum();
        server = launch.get();
        server.awaitReady(() -> admin.answers("/health") && ingress.answers("/Signup/ready"));
        return (double) bytes;
    }

    private long state(String aggregate, String key) {
        var query = "select " + aggregate + " as n from state where key = '" + key + "'";
        return admin.post("/query", Json.text(Json.object().put("query", query)))
                .at("/rows/0/n")
                .asLong();
    }

    @Override
    public Job track(LongUnaryOperator keys) {
        var request = Template.post("/Account/k" + SLOT + "/track", "{\"id\":\"k" + SLOT + "\",\"n\":1}");
        var traffic = new Traffic(number -> request.with(keys.applyAsLong(number)), 200);
        return new Job(traffic, () -> state("sum(cast(value_utf8 as bigint))", "usage"), "increments", null);
    }

    @Override
    public Job signup() {
        var customer = "{\"id\":\"c" + SLOT + "\",\"email\":\"c" + SLOT + "@example.com\",\"plan\":\"pro\"}";
        return new Job(
                new Traffic(Template.post("/Signup/signup", customer)::with, 200),
                () -> state("count(*)", "profile"),
                "accounts",
                customers -> mails.get("/mails").asLong() >= customers);
    }

    @Override
    public Shop shop() {
        return new RestateShop(ingress, admin);
    }

    @Override
    public void close() {
        server.kill();
        program.kill();
    }
}
