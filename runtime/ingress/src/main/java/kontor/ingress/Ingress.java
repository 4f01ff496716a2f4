package kontor.ingress;

import io.helidon.webserver.WebServer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import kontor.ingress.access.Keys;
import kontor.kernel.access.KeyRingStore;
import kontor.kernel.lint.Flow;
import kontor.kernel.lint.Flow.Does;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Embedder;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP side of a node: started once everything behind it is there, stopped first. */
public final class Ingress implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Ingress.class);
    /** A client that neither sends nor reads for this long is let go. */
    private static final Duration SLOWEST = Duration.ofSeconds(30);

    private static final Duration LAST_REQUESTS = Duration.ofSeconds(10);

    private final IngressSettings settings;
    private final InFlight inFlight = new InFlight();
    private final Metrics metrics;
    private final IoWatch watch = new IoWatch(SLOWEST);
    private final Streams streams;
    private final Samples samples;
    private final WebServer server;
    private final Exchange exchange;
    private final Function<Deployed, Router> routers;
    private final Answers answers = new Answers();
    private final Tokens tokens;
    private final Access access;
    private final @Nullable OidcClient provider;
    private volatile List<String> problems = List.of();

    private Ingress(
            IngressSettings settings,
            Deployed first,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            NodeMeters meters,
            Keys keys) {
        this.settings = settings;
        var oidc = settings.access().oidc();
        this.provider = oidc == null ? null : new OidcClient(oidc, clock);
        this.metrics = new Metrics(meters.registry());
        this.streams = new Streams(settings.limits().streams());
        var waiters = new Waiters(gateway, settings.limits().waiters());
        var ids = new NewIds(clock);
        var jwts = settings.jwt() == null ? null : new Jwts(settings.jwt(), clock);
        this.access = new Access(settings, keys, jwts, clock);
        // Customers of the business call, too: they do not wait for what people ask.
        this.tokens = new Tokens(store, jwts);
        metrics.gauge("http.waiters", "Requests that wait for their runs", waiters::waiting);
        metrics.gauge("http.streams", "Event streams that are open", streams::count);
        metrics.gauge("http.in.flight", "Requests that are being answered", inFlight::count);
        var rates = new Rates(settings.limits().perSecond(), System::nanoTime);
        var gate = new Gate(settings, rates, access);
        this.samples = new Samples(
                () -> figures(gateway, store),
                metrics.latencies(),
                () -> clock.instant().getEpochSecond(),
                System::nanoTime);
        var forPeople = store.forPeople();
        this.routers = deployed -> {
            meters.add(deployed.model());
            return new Router(routes(
                    new Node(settings, deployed.model(), gateway, forPeople, clock, waiters, ids),
                    rates,
                    embedder,
                    deployed));
        };
        this.exchange = new Exchange(routers.apply(first), gate, inFlight, metrics, watch, settings.madeUp());
        this.server = WebServers.create(settings, watch, exchange);
    }

    /** Serves another release. Connections and streams stay open. */
    public void serve(Deployed next) {
        exchange.route(routers.apply(next));
    }

    /** Shows in the console what is wrong with the last edit; nothing for an empty list. */
    public void show(List<String> lines) {
        problems = List.copyOf(lines);
    }

    private static Map<String, Double> figures(Gateway gateway, Queries store) {
        var all = new TreeMap<String, Double>();
        gateway.figures().forEach((name, value) -> all.put("node_" + name, value));
        store.figures().forEach((name, value) -> all.put("store_" + name, value));
        return all;
    }

    /**
     * Starts to listen. Refused when the address is not this machine's own and no key is configured (KON-1201), when the
     * port is taken (KON-1202), or when JWTs could not be trusted (KON-1203).
     *
     * @param settings how it is set up
     * @param model what the node knows of its businesses
     * @param gateway the way in
     * @param store where everything is kept
     * @param clock the time
     * @param embedder what makes vectors of texts that are searched for
     * @param does what a rule's code does, for the console's picture
     * @param meters what was counted since the node began to start; closed with this
     */
    public static Ingress start(
            IngressSettings settings,
            Model model,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            Function<RuleModel, List<Does>> does,
            NodeMeters meters) {
        return start(settings, new Deployed(model, does, null), gateway, store, clock, embedder, meters);
    }

    /** The same for a node that keeps releases. */
    public static Ingress start(
            IngressSettings settings,
            Deployed deployed,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            NodeMeters meters) {
        return start(settings, deployed, gateway, store, clock, embedder, meters, new Keys(KeyRingStore.NONE, clock));
    }

    /** The same for a node that stores keys. */
    public static Ingress start(
            IngressSettings settings,
            Deployed deployed,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            NodeMeters meters,
            Keys keys) {
        settings.check(keys.ring().closed());
        var ingress = new Ingress(settings, deployed, gateway, store, clock, embedder, meters, keys);
        try {
            ingress.server.start();
            // The server logs why it cannot listen, and returns.
            if (!ingress.server.isRunning()) {
                throw new IllegalStateException("the port is in use, or the address is not one of this machine");
            }
            ingress.samples.start();
        } catch (RuntimeException e) {
            ingress.close();
            throw new KontorException(
                    "KON-1202",
                    "cannot listen on " + settings.host() + ":" + settings.port() + ": " + reason(e)
                            + "; stop what uses the port, or choose another one (KONTOR_HTTP_PORT)",
                    e);
        }
        LOG.info("listening on {}", ingress.url());
        return ingress;
    }

    /**
     * Keeps the figures of the last hour in a file, so that they survive a restart, and goes on after those that are there.
     * Without a folder that can be written they end with the node, and the log says so.
     *
     * @param folder the data folder; made where it is missing
     * @param node tells nodes apart that share the folder, null where it is this node's alone
     */
    public void keepFigures(Path folder, @Nullable String node) {
        samples.keepIn(folder, node == null ? "figures" : "figures-" + node.replaceAll("[^A-Za-z0-9.-]", "_"));
    }

    private static String reason(Throwable failure) {
        var cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return String.valueOf(cause.getMessage());
    }

    // The order counts: a path that two patterns match belongs to the earlier one.
    private List<Route> routes(Node node, Rates rates, Embedder embedder, Deployed deployed) {
        var versions = new Versions(node.store());
        var writes = new WriteRoutes(node, versions);
        var does = deployed.does();
        var routes = new ArrayList<Route>();
        routes.addAll(new StreamRoutes(node, streams, access).routes());
        routes.addAll(new EventsRoutes(node, tokens).routes());
        routes.addAll(new SearchRoutes(node::noun, node.store(), embedder).routes());
        routes.addAll(new DbRoutes(node, versions).routes());
        routes.addAll(writes.routes());
        routes.addAll(new ImportRoutes(node).routes());
        routes.addAll(new HistoryRoutes(node, versions).routes());
        routes.addAll(new VerifyRoutes(node).routes());
        routes.addAll(new VerbRoutes(node).routes());
        routes.addAll(writes.forgetRoutes());
        routes.addAll(new RunsRoutes(node, answers).routes());
        routes.addAll(new SchedulesRoutes(node, answers).routes());
        routes.addAll(new ApiRoutes(
                        node,
                        new Callers(tokens, rates, rule -> does.apply(rule).contains(Flow.ACCOUNT)))
                .routes());
        routes.addAll(new WebhookRoutes(node, deployed.webhooks().incoming()).routes());
        if (deployed.webhooks().subscribers() != null) {
            routes.addAll(new SubscriptionRoutes(node, deployed.webhooks().subscribers()).routes());
        }
        routes.addAll(new HealthRoutes(node, inFlight, metrics).routes());
        routes.addAll(new OverviewRoutes(node, samples, does).routes());
        if (deployed.inventory() != null) {
            routes.addAll(new ReleaseRoutes(node, deployed.inventory(), () -> problems).routes());
        }
        routes.addAll(new KeysRoutes(node, access, access.serve(deployed)).routes());
        routes.addAll(new SignInRoutes(node, access.keys(), provider).routes());
        routes.addAll(new ConsoleFiles().routes());
        routes.addAll(new McpRoutes(node, routes).routes());
        routes.addAll(new OpenApiRoutes(node.model(), access::open, routes).routes());
        return routes;
    }

    /** The port it listens on. */
    public int port() {
        return server.port();
    }

    /** Where it listens, as {@code http://127.0.0.1:8080}. */
    public String url() {
        var host = settings.host().contains(":") ? "[" + settings.host() + "]" : settings.host();
        return "http://" + host + ":" + port();
    }

    /** Takes no more requests: they are answered 503, readiness says so, and event streams end. */
    public void stopAccepting() {
        inFlight.close();
        streams.close();
    }

    /** Lets the requests that are being answered finish, ten seconds at most, and stops. */
    @Override
    public void close() {
        stopAccepting();
        try {
            if (!inFlight.awaitNone(LAST_REQUESTS)) {
                LOG.warn("{} requests were not answered within {}", inFlight.count(), LAST_REQUESTS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        samples.close();
        server.stop();
        watch.close();
        metrics.close();
    }
}
