package kontor.harness.contender;

import static kontor.harness.load.Template.SLOT;

import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.harness.system.Child;
import kontor.testkit.FreePorts;

/**
 * A peer that is a program on a PostgreSQL server of its own: {@code postgres}, with one handwritten transaction for each
 * request, or {@code dbos}, with workflows. Both have the same routes, but only {@code postgres} has wallets and the whole signup,
 * and only {@code dbos} has the saga.
 */
public final class Postgres implements Bank {
    /** With a distant server, DBOS's rate depends on its connections. Two such pools fit into the server's limit of 100. */
    private static final String TUNED_POOL_SIZE = "40";

    private final String name;
    private final PeerProgram project;
    private final PostgresProcess server;
    private final Child program;
    private final Http http = Http.local(FreePorts.one());

    /** Builds the program if necessary; fails if PostgreSQL is not installed. */
    public static void prepare(Sources sources, String name, Consumer<String> progress) {
        PostgresProcess.binaries();
        new PeerProgram(sources.peer(name)).build(progress);
    }

    /** Creates a database in a folder, and starts server and program. */
    public Postgres(Sources sources, String peer, Path folder, Network.Route route, boolean tuned) {
        name = tuned ? peer + "-tuned" : peer;
        project = new PeerProgram(sources.peer(peer));
        server = new PostgresProcess(folder, route);
        program = project.start(
                folder,
                List.of(http.address().getPort(), server.network().port()),
                tuned
                        ? Map.of("PGPASSWORD", server.password, "POOL_SIZE", TUNED_POOL_SIZE)
                        : Map.of("PGPASSWORD", server.password));
        program.awaitReady(() -> http.answers("/settings"));
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String settings() {
        return http.text("/settings") + ", " + project.settings("transact", "javalin", "HikariCP", "postgresql");
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return List.of(http.address());
    }

    @Override
    public List<ProcessHandle> processes() {
        program.requireAlive();
        return List.of(server.handle(), program.handle());
    }

    @Override
    public List<ProcessHandle> store() {
        return List.of(server.handle());
    }

    @Override
    public Optional<PostgresProcess> postgres() {
        return Optional.of(server);
    }

    @Override
    public Sample counters() {
        var metrics = Metrics.of(List.of(http));
        return new Sample().with(Figure.COMMITS, metrics.sum("commits")).with(Figure.FSYNCS, metrics.sum("fsyncs"));
    }

    @Override
    public double storedBytes() {
        return (double) server.storedBytes("public", "dbos");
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
    public void openWallets(long count, long cents) {
        http.post("/wallets/" + count, Long.toString(cents));
    }

    @Override
    public Job transfer(LongFunction<Parties> parties) {
        var request = Template.post("/transfer/w" + SLOT + "/w" + SLOT, TRANSFER);
        var traffic = new Traffic(number -> parties.apply(number).in(request), 200);
        return new Job(traffic, () -> count("transfers"), "transfers", null);
    }

    @Override
    public long totalCents() {
        return count("cents");
    }

    @Override
    public Job signup() {
        return name.equals("postgres") ? signups("/whole-signup") : smallSignup();
    }

    @Override
    public Job smallSignup() {
        return signups("/signup");
    }

    private Job signups(String route) {
        var request = Template.post(route + "/c" + SLOT, "{\"email\":\"c" + SLOT + "@example.com\",\"plan\":\"pro\"}");
        return new Job(new Traffic(request::with, 200), () -> count("accounts"), "accounts", _ -> count("due") == 0);
    }

    @Override
    public Shop shop() {
        return new ProgramShop(http);
    }

    @Override
    public void close() {
        program.close();
        server.close();
    }
}
