package kontor.harness.contender;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Sample;
import kontor.harness.system.BenchException;
import kontor.harness.system.Child;
import kontor.harness.system.Folders;
import kontor.harness.system.Tools;
import kontor.testkit.FreePorts;
import org.jspecify.annotations.Nullable;

/** Temporal's development server on a SQLite file that syncs each commit, with a worker on its Java SDK. */
public final class Temporal implements Contender {
    /** The two caches are those that a production server has. */
    private static final String ARGUMENTS = "server start-dev --headless --ip 127.0.0.1 --db-filename temporal.db"
            + " --sqlite-pragma journal_mode=WAL --sqlite-pragma synchronous=FULL --sqlite-pragma cache_size=-131072"
            + " --dynamic-config-value frontend.enableServerVersionCheck=false"
            + " --dynamic-config-value system.forceSearchAttributesCacheRefreshOnRead=false"
            + " --dynamic-config-value system.forceNexusEndpointRefreshOnRead=false";

    /** Tasks go to the worker with the response to its request, without passing a queue. */
    private static final String EAGER = " --dynamic-config-value system.enableEagerWorkflowStart=true"
            + " --dynamic-config-value system.enableActivityEagerExecution=true";

    /** What its program runs. A saga keeps its products and orders in a PostgreSQL of its own. */
    public enum Program {
        COUNTERS,
        SAGA,
        SAGA_OF_LOCAL_ACTIVITIES
    }

    private final Program kind;
    private final @Nullable PostgresProcess database;
    private final Http http = Http.local(FreePorts.one());
    private final String settings;
    private final Child server;
    private final Child program;

    /** Finds the server, and builds the program if necessary. */
    public static void prepare(Sources sources, Consumer<String> progress) {
        binary();
        new PeerProgram(sources.peer("temporal")).build(progress);
    }

    private static String binary() {
        return Tools.find("temporal")
                .orElseThrow(
                        () -> BenchException.missing(
                                "temporal is not on the PATH; install Temporal's command line, such as conda-forge's temporalio-cli"))
                .toString();
    }

    /** Starts server and program with their data in a folder. */
    public Temporal(Sources sources, Path folder, Program kind) {
        this.kind = kind;
        database = kind == Program.COUNTERS
                ? null
                : new PostgresProcess(Folders.create(folder.resolve("postgres")), Network.Route.DIRECT);
        var project = new PeerProgram(sources.peer("temporal"));
        settings = Child.run("version", folder, List.of(binary(), "--version"), Map.of())
                        .strip() + ", development server, fsync on, " + project.settings("temporal-sdk")
                + (database == null ? "" : ", eager start, " + database.version() + " for products and orders");
        int port = FreePorts.one();
        var command = new ArrayList<>(List.of(binary()));
        command.addAll(List.of((ARGUMENTS + EAGER + " --port " + port).split(" ", -1)));
        server =
                Child.start("temporal", folder, command, Map.of("GOGC", "400", "TEMPORAL_VERSION_CHECK_DISABLED", "1"));
        server.awaitReady(() -> server.output().contains("Metrics:"));
        var activities = kind == Program.SAGA_OF_LOCAL_ACTIVITIES ? "LOCAL" : "REGULAR";
        program = database == null
                ? project.start(folder, List.of(http.address().getPort(), port), Map.of())
                : project.start(
                        folder,
                        List.of(
                                http.address().getPort(),
                                port,
                                database.network().port()),
                        Map.of("PGPASSWORD", database.password, "ACTIVITIES", activities));
        program.awaitReady(() -> http.answers("/usage"));
    }

    @Override
    public String name() {
        return kind == Program.SAGA_OF_LOCAL_ACTIVITIES ? "temporal-dev-local" : "temporal-dev";
    }

    @Override
    public String settings() {
        return settings;
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(http.address());
    }

    @Override
    public List<ProcessHandle> processes() {
        server.requireAlive();
        program.requireAlive();
        return database == null
                ? List.of(server.handle(), program.handle())
                : List.of(server.handle(), program.handle(), database.handle());
    }

    @Override
    public Sample counters() {
        return new Sample();
    }

    @Override
    public double storedBytes() {
        return Double.NaN;
    }

    @Override
    public Job track(LongUnaryOperator keys) {
        var request = Template.post("/track/k" + Template.SLOT, "{}");
        return new Job(
                new Traffic(number -> request.with(keys.applyAsLong(number)), 200),
                () -> http.get("/usage").asLong(),
                "increments",
                null);
    }

    @Override
    public Job signup() {
        throw BenchException.missing("Temporal has a program only for track, hot and saga; leave it out of --peer");
    }

    @Override
    public Shop shop() {
        return new ProgramShop(http);
    }

    @Override
    public void close() {
        program.kill();
        server.kill();
        if (database != null) {
            database.close();
        }
    }
}
