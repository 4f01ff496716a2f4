package kontor.harness.workload;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import kontor.harness.contender.Network;
import kontor.harness.report.Text;
import kontor.harness.system.Time;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of the command. */
public final class Options {
    private static final int USUAL_ROUNDS = 3;
    private static final int USUAL_CONNECTIONS = 64;
    private static final double USUAL_WARM_UP = 60;
    private static final double USUAL_PAUSE = 30;
    private static final long LARGEST_SIZE = 100_000_000;

    enum Peer {
        POSTGRES,
        RESTATE,
        TEMPORAL,
        DBOS
    }

    enum Store {
        EMBEDDED,
        POSTGRES,
        CASSANDRA;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    enum Phase {
        SATURATION,
        SINGLE,
        OPEN
    }

    enum Curve {
        KEYS,
        ROWS,
        SLEEPERS,
        CONNECTIONS
    }

    @Option(
            names = "--peer",
            split = ",",
            paramLabel = "PEER",
            description =
                    "The systems to compare with: postgres, restate, dbos or temporal (its development server). Restate and DBOS run with default and with tuned settings.")
    List<Peer> peers = List.of();

    @Option(
            names = "--store",
            split = ",",
            paramLabel = "STORE",
            description =
                    "The stores for track, hot, transfer, saga, the signups, import, soak, failover and rolling: embedded, postgres or cassandra.")
    private List<Store> stores = List.of();

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "The number of rounds per system. The default is 3, but 1 for sleep-1m, each-1m, import,"
                    + " gate and renewals, and 60 for soak.")
    @Nullable
    Integer rounds;

    @Option(names = "--seconds", paramLabel = "S", description = "The length of a round in seconds; 10 by default.")
    double seconds = 10;

    @Option(
            names = "--warm-up",
            paramLabel = "S",
            description = "The seconds of warm-up load per system. By default, a stream of requests continues until the"
                    + " JIT compilers are quiet, and other workloads take 60.")
    private @Nullable Double warmUp;

    @Option(
            names = "--connections",
            paramLabel = "N",
            description = "The number of connections for the saturation and open loads; 64 for each node by default.")
    private @Nullable Integer connections;

    @Option(
            names = "--commit-latency",
            split = ",",
            paramLabel = "MS",
            description =
                    "The whole milliseconds that each commit of PostgreSQL waits for a synchronous standby, such as"
                            + " 0,5. Several values alternate.")
    List<Integer> commitLatencies = List.of(0);

    @Option(
            names = "--network-latency",
            split = ",",
            paramLabel = "MS",
            description =
                    "The whole milliseconds in each direction between a system and its PostgreSQL, such as 0,1. Several"
                            + " values alternate. The relay that adds them also counts the round trips.")
    List<Integer> networkLatencies = List.of();

    @Option(
            names = "--load",
            split = ",",
            paramLabel = "LOAD",
            description = "The loads to run: saturation, single or open; all three by default.")
    List<Phase> phases = List.of(Phase.values());

    @Option(
            names = "--rate",
            split = ",",
            paramLabel = "N",
            converter = Count.class,
            description = "The requests per second of the open load. The default is half the throughput of the"
                    + " slowest system.")
    List<Long> rates = List.of();

    @Option(
            names = "--keys",
            paramLabel = "N",
            converter = Count.class,
            description =
                    "The number of counters for track, of wallets for transfer, or of products for saga; 1000 by default.")
    long keys = 1_000;

    @Option(
            names = "--size",
            paramLabel = "N",
            converter = Count.class,
            description =
                    "The number of rows or subscribers, or of sleeping or waiting runs. The default is 1m, but 500k for wake,"
                            + " 100k for import, search, growth, backlog and renewals, and 10k for gate. For live it is the number of readers, 2k.")
    @Nullable
    Long size;

    @Option(
            names = "--due",
            paramLabel = "S",
            description =
                    "The seconds from the start of loading until the sleeping runs wake or the subscriptions renew; estimated by default.")
    @Nullable
    Double due;

    @Option(
            names = "--pause",
            paramLabel = "S",
            description =
                    "For rolling, the seconds from a node being ready until the next one is stopped; 30 by default.")
    double pause = USUAL_PAUSE;

    @Option(
            names = "--upgrade",
            description =
                    "For rolling, start the cluster with the build of --against, and restart its nodes with this build.")
    boolean upgrade;

    @Option(names = "--to-owners", description = "For track, send each event to the node that owns its counter.")
    boolean toOwners;

    @Option(names = "--standby", description = "Give one node of each cluster all shards and all requests.")
    boolean standby;

    @Option(
            names = "--over",
            split = ",",
            paramLabel = "CURVE",
            description = "The quantities that growth varies: keys, rows, sleepers or connections.")
    List<Curve> curves = List.of(Curve.values());

    @Option(
            names = "--shards",
            paramLabel = "N",
            description = "The number of shards on PostgreSQL and Cassandra; 128 by default.")
    @Nullable
    Integer shards;

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "N",
            description =
                    "The cluster sizes for track, hot, transfer, saga, the signups, failover and rolling, such as 1,2,3. The nodes share one"
                            + " Cassandra server, or the store given with --store.")
    List<Integer> nodes = List.of();

    @Option(
            names = "--kontor",
            paramLabel = "PATH",
            description = "The installation or node jar to measure. The default is the build of this checkout.")
    @Nullable
    Path kontor;

    @Option(
            names = "--against",
            paramLabel = "PATH",
            description = "A second installation or node jar, measured in alternating rounds.")
    @Nullable
    Path against;

    @Option(names = "--jvm", paramLabel = "FLAGS", description = "The JVM flags of the nodes.")
    List<String> jvm = List.of();

    @Option(
            names = "--against-jvm",
            paramLabel = "FLAGS",
            description = "The JVM flags for --against, instead of those of --jvm.")
    List<String> againstJvm = List.of();

    @Option(
            names = "--editions",
            description = "Measure the businesses in edition 2, alternating with their own edition.")
    boolean editions;

    @Option(names = "--cache", description = "Build the start-up cache and start the nodes with it.")
    boolean cache;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description =
                    "For track and hot, use this running node instead of starting one. It must not require API keys.")
    @Nullable
    URI url;

    @Option(
            names = "--filter",
            paramLabel = "REGEX",
            description = "For jmh, run only the benchmarks whose names match.")
    Pattern filter = Pattern.compile(".*");

    // Many systems keep /tmp in memory, where an fsync is free.
    @Option(
            names = "--data",
            paramLabel = "FOLDER",
            description = "The parent of the temporary folder, which must be on a real disk; /var/tmp by default.")
    Path data = Path.of("/var/tmp");

    @Option(names = "--keep", description = "Keep the temporary folder with its data and logs.")
    boolean keep;

    @Option(
            names = "--reuse",
            paramLabel = "FOLDER",
            description = "Keep the rows of query, tenant, each-1m and search in this folder for later invocations.")
    @Nullable
    Path reuse;

    @Option(
            names = "--plots",
            paramLabel = "FOLDER",
            description =
                    "The folder for the charts; target/bench by default. With this option, a stream of requests also draws its rates.")
    @Nullable
    Path plots;

    /** Reads {@code 250000}, {@code 250,000}, {@code 250_000}, {@code 250k} and {@code 1m}. */
    static final class Count implements ITypeConverter<Long> {
        private static final Pattern FORM = Pattern.compile("(\\d{1,9}|\\d{1,3}(?:[,_]\\d{3}){1,2})([km]?)");

        @Override
        public Long convert(String text) {
            var form = FORM.matcher(text.strip().toLowerCase(Locale.ROOT));
            long count = !form.matches()
                    ? 0
                    : Long.parseLong(form.group(1).replaceAll("\\D", ""))
                            * (form.group(2).isEmpty() ? 1 : form.group(2).equals("k") ? 1_000 : 1_000_000);
            if (count < 1 || count > LARGEST_SIZE) {
                throw new TypeConversionException(
                        "'" + text + "' is no whole number from 1 to 100m, such as 2500, 100k or 1m");
            }
            return count;
        }
    }

    /** The reason why these options cannot be used with these workloads, if there is one. */
    public Optional<String> problem(List<Workload> workloads) {
        boolean onlyTrack = workloads.stream().allMatch(Workload::isTrack);
        boolean transfers = workloads.contains(Workload.TRANSFER);
        return Stream.of(
                        invalidValue(),
                        secondBuildUnused(workloads),
                        withoutPostgres("--commit-latency", !commitLatencies.equals(List.of(0)), workloads),
                        withoutPostgres("--network-latency", !networkLatencies.isEmpty(), workloads),
                        unless(nodes.stream().allMatch(n -> n >= 1), "--nodes is " + nodes + "; expected 1 or more"),
                        unless(
                                !rates.isEmpty()
                                        || workloads.equals(List.of(Workload.SOAK))
                                        || !phases.contains(Phase.OPEN)
                                        || phases.contains(Phase.SATURATION),
                                "--load open needs a rate: give --rate, or add saturation to --load"),
                        peerWithoutProgram(workloads),
                        unless(!toOwners || workloads.equals(List.of(Workload.TRACK)), "--to-owners is for track"),
                        standbyUnusable(workloads),
                        unless(!transfers || keys >= 2, "--keys is " + keys + "; transfer needs 2 wallets or more"),
                        unless(
                                nodes.isEmpty() || workloads.stream().allMatch(Workload::hasClusters),
                                "--nodes is for track, hot, transfer, saga, the signups, failover and rolling, not for "
                                        + workloads),
                        unless(
                                !workloads.contains(Workload.FAILOVER) || hasSeveralNodes(),
                                "failover needs two nodes or more, on postgres or cassandra"),
                        unless(
                                !workloads.contains(Workload.ROLLING) || hasSeveralNodes(),
                                "rolling needs two nodes or more, on postgres or cassandra"),
                        unless(
                                stores.isEmpty()
                                        || (url == null && workloads.stream().allMatch(Workload::hasStores)),
                                "--store is for new nodes of track, hot, transfer, saga, signup, small-signup, import, soak, failover and rolling"),
                        unless(
                                nodes.isEmpty() || !stores.contains(Store.EMBEDDED),
                                "--nodes needs --store postgres or cassandra"),
                        unless(
                                !workloads.contains(Workload.SOAK) || (stores().size() == 1 && !hasSecondBuild()),
                                "soak takes one store and one build"),
                        soakLoadUnusable(workloads),
                        unless(
                                workloads.contains(Workload.ROLLING) || (pause == USUAL_PAUSE && !upgrade),
                                "--pause and --upgrade are for rolling"),
                        unless(nodes.isEmpty() || peers.isEmpty(), "--nodes and --peer need a call each"),
                        unless(url == null || onlyTrack, "--url is for track and hot, not for " + workloads),
                        unless(
                                url == null
                                        || (nodes.isEmpty() && kontor == null && jvm.isEmpty() && !hasSecondBuild()),
                                "--url starts no node: leave out --nodes, --kontor, --against, --editions and JVM flags"),
                        unless(
                                url == null || ("http".equals(url.getScheme()) && url.getPort() > 0),
                                "--url is " + url + "; expected host and port, such as http://127.0.0.1:8080"))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> withoutPostgres(String option, boolean isGiven, List<Workload> workloads) {
        boolean hasPostgres =
                stores.contains(Store.POSTGRES) || peers.contains(Peer.POSTGRES) || peers.contains(Peer.DBOS);
        return unless(
                !isGiven || (hasPostgres && workloads.stream().allMatch(Workload::isStream)),
                option
                        + " is for track, hot, transfer, saga and the signups, with --store postgres or a peer on PostgreSQL");
    }

    private Optional<String> soakLoadUnusable(List<Workload> workloads) {
        boolean isUsual = phases.equals(List.of(Phase.values()));
        return unless(
                !workloads.contains(Workload.SOAK) || isUsual || (phases.size() == 1 && !phases.contains(Phase.SINGLE)),
                "soak takes one load: --load saturation, or open, which is its default");
    }

    private Optional<String> standbyUnusable(List<Workload> workloads) {
        boolean stopsNodes = workloads.contains(Workload.FAILOVER) || workloads.contains(Workload.ROLLING);
        return unless(
                !standby || (!nodes.isEmpty() && !toOwners && !stopsNodes),
                "--standby needs --nodes, and is not for failover, rolling or --to-owners");
    }

    private Optional<String> secondBuildUnused(List<Workload> workloads) {
        return unless(
                        !hasSecondBuild()
                                || !(workloads.contains(Workload.AGED) || workloads.contains(Workload.BACKLOG)),
                        "aged and backlog compare two nodes of one build; choose it with --kontor")
                .or(() -> unless(
                        !editions || !workloads.contains(Workload.SAGA),
                        "saga is written in edition 2; leave out --editions"));
    }

    private Optional<String> invalidValue() {
        return Stream.of(
                        unless(rounds() >= 1, "--rounds is " + rounds + "; expected 1 or more"),
                        unless(seconds > 0, "--seconds is " + seconds + "; expected more than 0"),
                        unless(warmUp() >= 0, "--warm-up is " + warmUp + "; expected 0 or more"),
                        unless(
                                !upgrade || against != null,
                                "--upgrade needs the earlier build: give it with --against"),
                        unless(shards == null || shards >= 1, "--shards is " + shards + "; expected 1 or more"),
                        unless(
                                shards == null || (!stores.isEmpty() && !stores.contains(Store.EMBEDDED)),
                                "--shards needs --store postgres or cassandra"),
                        unless(
                                plots == null || !Files.exists(plots) || Files.isDirectory(plots),
                                "--plots is the file " + plots + "; expected a folder"),
                        unless(pause >= 0, "--pause is " + pause + "; expected 0 or more"),
                        unless(due == null || due > 0, "--due is " + due + "; expected more than 0"),
                        unless(connections() >= 1, "--connections is " + connections + "; expected 1 or more"),
                        unless(
                                commitLatencies.stream().allMatch(millis -> millis >= 0),
                                "--commit-latency is " + commitLatencies + "; expected 0 or more"),
                        unless(
                                networkLatencies.stream().allMatch(millis -> millis >= 0),
                                "--network-latency is " + networkLatencies + "; expected 0 or more"))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<String> unless(boolean fine, String problem) {
        return fine ? Optional.empty() : Optional.of(problem);
    }

    private boolean hasSeveralNodes() {
        return !nodes.contains(1) && !stores.contains(Store.EMBEDDED);
    }

    Network.Route route() {
        return networkLatencies.isEmpty() ? Network.Route.DIRECT : Network.Route.RELAYED;
    }

    boolean warmsUpUntilQuiet() {
        return warmUp == null;
    }

    double warmUp() {
        return Objects.requireNonNullElse(warmUp, USUAL_WARM_UP);
    }

    /** The connections to a single node. */
    int connections() {
        return connections(1);
    }

    /** The connections to all nodes of a cluster together. */
    int connections(int size) {
        return Objects.requireNonNullElse(connections, USUAL_CONNECTIONS * size);
    }

    String connectionsLabel() {
        return Text.count(connections(), "connection") + (connections == null && !nodes.isEmpty() ? " a node" : "");
    }

    List<Store> stores() {
        return stores.isEmpty()
                ? List.of(nodes.isEmpty() ? Store.EMBEDDED : Store.CASSANDRA)
                : stores.stream().distinct().toList();
    }

    List<Store> sharedStores() {
        return stores.isEmpty() ? List.of(Store.CASSANDRA) : stores();
    }

    boolean hasSecondBuild() {
        return against != null || !againstJvm.isEmpty() || editions;
    }

    int rounds() {
        return rounds(USUAL_ROUNDS);
    }

    int rounds(int usual) {
        return Objects.requireNonNullElse(rounds, usual);
    }

    long size(long usual) {
        return Objects.requireNonNullElse(size, usual);
    }

    Duration round() {
        return Time.seconds(seconds);
    }

    private Optional<String> peerWithoutProgram(List<Workload> workloads) {
        return unless(
                        peers.isEmpty() || workloads.stream().anyMatch(Workload::hasPeers),
                        "the peers have no program for " + workloads
                                + ", only for track, hot, transfer, saga, signup, small-signup and growth")
                .or(() -> unless(
                        !workloads.contains(Workload.TRANSFER) || peers.stream().allMatch(Peer.POSTGRES::equals),
                        "only the peer postgres has a program for transfer"))
                .or(() -> unless(
                        !peers.contains(Peer.TEMPORAL)
                                || workloads.stream().allMatch(one -> one.isTrack() || one == Workload.SAGA),
                        "the peer temporal has a program only for track, hot and saga"))
                .or(() -> unless(
                        !workloads.contains(Workload.SAGA) || !peers.contains(Peer.POSTGRES),
                        "the peer postgres has no program for saga; choose among restate, dbos and temporal"));
    }
}
