package kontor.harness.contender;

import static kontor.harness.load.Template.SLOT;

import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.Stream;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.system.BenchException;
import kontor.harness.system.Child;
import kontor.harness.system.Folders;
import kontor.harness.system.Tools;
import kontor.testkit.FreePorts;

/** The peer without a framework: one handwritten transaction for each request, on a PostgreSQL server of its own. */
public final class Postgres implements Contender {
    private static final String UNPRIVILEGED = "nobody";

    private final PeerProgram project;
    private final Child server;
    private final Child program;
    private final Http http = Http.local(FreePorts.one());

    /** Builds the program if necessary; fails if PostgreSQL is not installed. */
    public static void prepare(Sources sources, Consumer<String> progress) {
        binaries();
        new PeerProgram(sources.peer("postgres")).build(progress);
    }

    /** Creates a database in a folder, and starts server and program. */
    public Postgres(Sources sources, Path folder) {
        project = new PeerProgram(sources.peer("postgres"));
        int port = FreePorts.one();
        var password = UUID.randomUUID().toString();
        var passwordFile = Folders.write(folder.resolve("password"), password);
        var data = folder.resolve("data").toString();
        handOver(folder, passwordFile);
        var create = command("initdb", "-D", data, "-U", "bench", "-A", "scram-sha-256", "--pwfile=" + passwordFile);
        Child.run("initdb", folder, create, Map.of("LC_ALL", "C"));
        var run = command("postgres", "-D", data, "-h", "127.0.0.1", "-p", Integer.toString(port), "-k", "");
        server = Child.start("postgres", folder, run, Map.of("LC_ALL", "C"));
        server.awaitReady(() -> server.output().contains("ready to accept connections"));
        program = project.start(folder, List.of(http.address().getPort(), port), Map.of("PGPASSWORD", password));
        program.awaitReady(() -> http.answers("/settings"));
    }

    private static Path binaries() {
        // Debian keeps the server's programs off the PATH, in a folder for each version.
        var debian = Stream.of(Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]))
                .map(version -> version.toPath().resolve("bin/initdb"))
                .filter(Files::isExecutable)
                .max(Comparator.naturalOrder());
        return Tools.find("initdb")
                .or(() -> debian)
                .map(initdb -> initdb.resolveSibling(""))
                .orElseThrow(() -> BenchException.missing("--peer postgres needs the server of PostgreSQL 15 or newer,"
                        + " and initdb is neither on the PATH nor in /usr/lib/postgresql. Install it, for example:"
                        + " apt install postgresql | brew install postgresql"));
    }

    // PostgreSQL refuses to run as root.
    private static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static void handOver(Path... files) {
        for (var file : isRoot() ? List.of(files) : List.<Path>of()) {
            try {
                var users = file.getFileSystem().getUserPrincipalLookupService();
                Files.setOwner(file, users.lookupPrincipalByName(UNPRIVILEGED));
            } catch (IOException e) {
                throw BenchException.failed(
                        "PostgreSQL does not run as root, and " + file + " cannot be given to " + UNPRIVILEGED, e);
            }
        }
    }

    private static List<String> command(String program, String... arguments) {
        var command = new ArrayList<String>();
        if (isRoot()) {
            command.add(Tools.require("setpriv", "to run PostgreSQL as another user than root", "util-linux"));
            command.addAll(List.of("--reuid", UNPRIVILEGED, "--regid", "65534", "--clear-groups"));
        }
        command.add(binaries().resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    @Override
    public String name() {
        return "postgres";
    }

    @Override
    public String settings() {
        return http.text("/settings") + ", " + project.settings("javalin", "HikariCP", "postgresql");
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(http.address());
    }

    @Override
    public List<ProcessHandle> processes() {
        server.requireAlive();
        program.requireAlive();
        return List.of(server.handle(), program.handle());
    }

    @Override
    public Sample counters() {
        var metrics = Metrics.of(List.of(http));
        return new Sample().with(Figure.COMMITS, metrics.sum("commits")).with(Figure.FSYNCS, metrics.sum("fsyncs"));
    }

    private long count(String what) {
        return http.get("/count/" + what).asLong();
    }

    @Override
    public Job track(LongUnaryOperator keys) {
        var request = Template.post("/track/k" + SLOT, "{\"id\":\"k" + SLOT + "\",\"n\":1}");
        var traffic = new Traffic(number -> request.with(keys.applyAsLong(number)), 200);
        return new Job(traffic, () -> count("usage"), "increments", null);
    }

    @Override
    public Job signup() {
        var request = Template.post("/signup/c" + SLOT, "{\"email\":\"c" + SLOT + "@example.com\",\"plan\":\"pro\"}");
        return new Job(new Traffic(request::with, 200), () -> count("accounts"), "accounts", _ -> count("due") == 0);
    }

    @Override
    public void close() {
        program.close();
        server.close();
    }
}
