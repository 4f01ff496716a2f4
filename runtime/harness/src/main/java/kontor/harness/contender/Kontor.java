package kontor.harness.contender;

import static kontor.harness.load.Template.SLOT;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongFunction;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import kontor.harness.load.Http;
import kontor.harness.load.Template;
import kontor.harness.load.Traffic;
import kontor.harness.report.Figure;
import kontor.harness.report.Sample;
import kontor.kernel.message.Ids;
import org.jspecify.annotations.Nullable;

/** Kontor as a contender: one node, the nodes of a cluster with their store, or an externally started node. */
public final class Kontor implements Bank {
    static final String WAIT = "Prefer: wait=60";
    private static final int API_ACCOUNTS = 200;
    private static final int ROWS_PER_IMPORT = 250;

    private final String name;
    private final String settings;
    private final List<Node> nodes;
    private final List<Http> servers;
    private final @Nullable ProcessHandle store;
    private @Nullable PostgresProcess postgres;
    private boolean onlyActive;
    private Supplier<Sample> storeCounters = Sample::new;
    private DoubleSupplier storedBytes = () -> node().storedBytes();

    private Kontor(String name, String settings, List<Node> nodes, List<Http> servers, @Nullable ProcessHandle store) {
        this.name = name;
        this.settings = settings;
        this.nodes = nodes;
        this.servers = servers;
        this.store = store;
    }

    /** Nodes of a build; {@code store} is null for the embedded one. */
    public static Kontor of(Build build, List<Node> nodes, @Nullable ProcessHandle store) {
        var servers = nodes.stream().map(Node::http).toList();
        return new Kontor(build.name(), build.settings(), nodes, servers, store);
    }

    /** Adds the counters of a store that is a process of its own to those of the nodes, and takes the size from it. */
    Kontor counting(Supplier<Sample> counters, DoubleSupplier bytes) {
        storeCounters = counters;
        storedBytes = bytes;
        return this;
    }

    /** Gives load only to the active nodes, as a load balancer would. */
    public Kontor behindBalancer() {
        onlyActive = true;
        return this;
    }

    /** Notes that its store is in this server. */
    Kontor on(PostgresProcess server) {
        postgres = server;
        return this;
    }

    @Override
    public Optional<PostgresProcess> postgres() {
        return Optional.ofNullable(postgres);
    }

    /** A node that runs already. */
    public static Kontor at(InetSocketAddress address) {
        return new Kontor(
                "kontor",
                "the node at " + address.getHostString() + ":" + address.getPort(),
                List.of(),
                List.of(new Http(address)),
                null);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String settings() {
        return settings;
    }

    /** Its nodes, in the order of their start. */
    public List<Node> nodes() {
        return nodes;
    }

    /** Its first node. */
    public Node node() {
        return nodes.getFirst();
    }

    /** The HTTP API of its first node. */
    public Http http() {
        return servers.getFirst();
    }

    @Override
    public List<InetSocketAddress> addresses() {
        return servers.stream()
                .filter(server -> !onlyActive || server.answers("/health/active"))
                .map(Http::address)
                .toList();
    }

    @Override
    public List<ProcessHandle> processes() {
        var all = new ArrayList<>(nodes.stream().map(Node::handle).toList());
        all.addAll(store());
        return all;
    }

    /** The metrics of all its nodes. */
    public Metrics metrics() {
        nodes.forEach(Node::handle);
        return Metrics.of(servers);
    }

    @Override
    public Sample counters() {
        var metrics = metrics();
        // The counter grows only with a collection; later allocations are in the eden space.
        double allocated =
                metrics.sum("jvm_gc_memory_allocated_bytes_total") + metrics.count("jvm_memory_used_bytes", "Eden");
        var counters = storeCounters
                .get()
                .with(Figure.ALLOCATED, allocated / 1024)
                .with(Figure.COMMITS, metrics.sum("kontor_journal_records_total"));
        // Cassandra does not say how often it syncs.
        return store == null ? counters.with(Figure.FSYNCS, metrics.sum("kontor_store_store_commits")) : counters;
    }

    @Override
    public double storedBytes() {
        return nodes.isEmpty() ? Double.NaN : storedBytes.getAsDouble();
    }

    @Override
    public List<ProcessHandle> store() {
        return store == null ? List.of() : List.of(store);
    }

    /** The number of a noun's rows that match a condition. */
    public long count(String noun, String where) {
        return http().get("/db/" + noun + "/count?where=" + Http.encode(where))
                .path("count")
                .asLong();
    }

    /** Whether no run is at work or about to be retried. */
    public boolean isIdle() {
        return List.of("running", "retrying").stream()
                .allMatch(state ->
                        http().get("/runs?limit=1&state=" + state).path("items").isEmpty());
    }

    @Override
    public Job track(LongUnaryOperator keys) {
        var request = Template.post("/events", event("Counter.track", "{\"id\":\"k" + SLOT + "\",\"n\":1}"), WAIT);
        var traffic = new Traffic(number -> request.with(keys.applyAsLong(number)), 200);
        return new Job(traffic, this::usage, "increments", null);
    }

    /** Like {@link #track}, but each node gets only those of so many counters that it owns, as from a client that sends to the owners. */
    public Job trackAtOwners(long keys) {
        var job = track(key -> key);
        var ofKey = job.traffic().requests();
        var traffic = new Traffic(ofKey, 200, null, address -> {
            var shards = servers.get(addresses().indexOf(address)).get("/shards");
            var owned = shards.path("owned").valueStream().map(JsonNode::asInt).toList();
            var own = LongStream.range(0, keys)
                    .filter(key -> owned.isEmpty()
                            || owned.contains(Ids.shard(
                                    "k" + Template.digits(key),
                                    shards.path("count").asInt())))
                    .toArray();
            return number -> ofKey.apply(own.length == 0 ? 0 : own[(int) Traffic.scatter(number, own.length)]);
        });
        return new Job(traffic, job.effects(), job.name(), null);
    }

    /** Requests whose rule takes so many steps of own code, and makes so many updates. */
    public Job work(LongUnaryOperator keys, int steps, int updates) {
        var data = "{\"id\":\"k" + SLOT + "\",\"steps\":" + steps + ",\"updates\":" + updates + "}";
        var request = Template.post("/events", event("Counter.work", data), WAIT);
        var traffic = new Traffic(number -> request.with(keys.applyAsLong(number)), 200);
        return new Job(traffic, () -> usage() / updates, "runs", null);
    }

    private long usage() {
        return usages().values().stream().mapToLong(Long::longValue).sum();
    }

    /** The id of the counter with a number. */
    public static String counter(long key) {
        return "k" + Template.digits(key);
    }

    /** The stored value of each counter. */
    public Map<String, Long> usages() {
        var usages = new HashMap<String, Long>();
        rows("Counter")
                .forEach(row -> usages.put(
                        row.path("id").asText(), row.at("/state/usage").asLong()));
        return usages;
    }

    private List<JsonNode> rows(String noun) {
        var rows = new ArrayList<JsonNode>();
        eachRow(noun, rows::add);
        return rows;
    }

    void eachRow(String noun, Consumer<JsonNode> reader) {
        var cursor = "";
        do {
            var page = http().get("/db/" + noun + "?limit=1000" + cursor);
            page.path("items").forEach(reader);
            cursor = page.hasNonNull("cursor")
                    ? "&cursor=" + Http.encode(page.path("cursor").asText())
                    : "";
        } while (!cursor.isEmpty());
    }

    @Override
    public void openWallets(long count, long cents) {
        importRows(
                "Wallet",
                LongStream.range(0, count)
                        .mapToObj(wallet -> "{\"id\":\"w" + Template.digits(wallet) + "\",\"cents\":" + cents + "}"));
    }

    void importRows(String noun, Stream<String> rows) {
        rows.gather(Gatherers.windowFixed(ROWS_PER_IMPORT))
                .forEach(some -> http().post("/import/" + noun, "{\"rows\":[" + String.join(",", some) + "]}"));
    }

    @Override
    public Shop shop() {
        return new KontorShop(this);
    }

    // Each transfer adds one version to each of its two wallets.
    @Override
    public Job transfer(LongFunction<Parties> parties) {
        var request = Template.post("/events", event("Wallet.transfer", TRANSFER), WAIT);
        var traffic = new Traffic(number -> parties.apply(number).in(request), 200);
        return new Job(traffic, () -> sumOfWallets("/version") / 2, "transfers", null);
    }

    @Override
    public long totalCents() {
        return sumOfWallets("/state/cents");
    }

    private long sumOfWallets(String pointer) {
        return rows("Wallet").stream()
                .mapToLong(row -> row.at(pointer).asLong())
                .sum();
    }

    @Override
    public Job signup() {
        var customer = "{\"id\":\"c" + SLOT + "\",\"email\":\"c" + SLOT + "@example.com\",\"name\":\"Ada\"}";
        var request = Template.post("/events", event("Customer.signup", customer));
        return new Job(new Traffic(request::with, 202), () -> count("Account", "{}"), "accounts", this::hasSignedUp);
    }

    // Each signup ends with a database, an API key, a mail, a note in Slack, and a run that sleeps.
    private boolean hasSignedUp(long customers) {
        return isIdle()
                && count("Database", "{}") >= customers
                && count("ApiKey", "{}") >= customers
                && count("Delivery", "{}") >= 2 * customers
                && metrics().count("kontor_steps_total", "kind=\"sleep\"") >= customers;
    }

    // As in the peers' programs, the response waits until the account is stored.
    @Override
    public Job smallSignup() {
        var member = "{\"id\":\"c" + SLOT + "\",\"email\":\"c" + SLOT + "@example.com\",\"plan\":\"pro\"}";
        var request = Template.post("/events", event("Member.signup", member), WAIT);
        return new Job(
                new Traffic(request::with, 200),
                () -> count("Member", "{}"),
                "accounts",
                members -> metrics().count("kontor_runs_ended_total", "rule=\"MemberBusiness.mail\"") >= members);
    }

    /** Calls of the API-first business, with the keys of accounts that this creates. */
    public Job api() {
        var requests = IntStream.range(0, API_ACCOUNTS)
                .mapToObj(i -> Template.get("/api/v1/echo?say=hello", "Authorization: Bearer " + apiKey("a" + i))
                        .with(0))
                .toList();
        var traffic = new Traffic(number -> requests.get((int) Traffic.scatter(number, API_ACCOUNTS)), 200);
        return new Job(
                traffic, () -> count("Usage", "{}"), "usage rows", calls -> isIdle() && count("Usage", "{}") >= calls);
    }

    private String apiKey(String account) {
        http().post("/db/Account", "{\"id\":\"" + account + "\",\"plan\":\"enterprise\",\"status\":\"active\"}");
        return http().post("/events", event("API.generateKey", "{\"account\":\"" + account + "\"}"), WAIT)
                .path("result")
                .path("key")
                .asText();
    }

    /** The body of {@code POST /events}. */
    public static String event(String type, String data) {
        return "{\"type\":\"" + type + "\",\"data\":" + data + "}";
    }

    @Override
    public void close() {
        nodes.reversed().forEach(Node::close);
    }
}
