package kontor.ingress;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.ingress.access.Authenticator;
import kontor.ingress.access.JwtVerifier;
import kontor.ingress.access.Keys;
import kontor.ingress.access.OidcClient;
import kontor.ingress.http.AnonymousLimit;
import kontor.ingress.http.RateLimiter;
import kontor.ingress.http.Route;
import kontor.ingress.http.Router;
import kontor.ingress.mcp.McpRoutes;
import kontor.ingress.metrics.PrometheusMetrics;
import kontor.ingress.metrics.Sampler;
import kontor.ingress.openapi.OpenApiRoutes;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.EntityVersions;
import kontor.ingress.routes.IdGenerator;
import kontor.ingress.routes.Submitter;
import kontor.ingress.routes.entities.CheckoutRoutes;
import kontor.ingress.routes.entities.DbRoutes;
import kontor.ingress.routes.entities.DecisionRoutes;
import kontor.ingress.routes.entities.FileRoutes;
import kontor.ingress.routes.entities.HistoryRoutes;
import kontor.ingress.routes.entities.ImportRoutes;
import kontor.ingress.routes.entities.PageRoutes;
import kontor.ingress.routes.entities.SandboxRoute;
import kontor.ingress.routes.entities.SearchRoutes;
import kontor.ingress.routes.entities.TransactionRoutes;
import kontor.ingress.routes.entities.UnsubscribeRoutes;
import kontor.ingress.routes.entities.VerbRoutes;
import kontor.ingress.routes.entities.VerifyRoutes;
import kontor.ingress.routes.entities.WriteRoutes;
import kontor.ingress.routes.live.LiveQueries;
import kontor.ingress.routes.live.LiveRoutes;
import kontor.ingress.routes.live.SharedStreamRoute;
import kontor.ingress.routes.messages.ApiCallers;
import kontor.ingress.routes.messages.ApiRoutes;
import kontor.ingress.routes.messages.ApiTokens;
import kontor.ingress.routes.messages.EventStreams;
import kontor.ingress.routes.messages.EventsRoutes;
import kontor.ingress.routes.messages.LargeWebhooks;
import kontor.ingress.routes.messages.StreamGaps;
import kontor.ingress.routes.messages.StreamRoutes;
import kontor.ingress.routes.messages.SubscriptionRoutes;
import kontor.ingress.routes.messages.WebhookRoutes;
import kontor.ingress.routes.operations.ConsoleRoutes;
import kontor.ingress.routes.operations.HealthRoutes;
import kontor.ingress.routes.operations.IdempotentReplies;
import kontor.ingress.routes.operations.JobWorker;
import kontor.ingress.routes.operations.JobsRoutes;
import kontor.ingress.routes.operations.KeysRoutes;
import kontor.ingress.routes.operations.OverviewRoutes;
import kontor.ingress.routes.operations.PauseRoutes;
import kontor.ingress.routes.operations.ReadinessPolls;
import kontor.ingress.routes.operations.ReleaseRoutes;
import kontor.ingress.routes.operations.RulePauseRoutes;
import kontor.ingress.routes.operations.RunExport;
import kontor.ingress.routes.operations.RunsRoutes;
import kontor.ingress.routes.operations.SchedulesRoutes;
import kontor.ingress.routes.operations.ShardsRoute;
import kontor.ingress.routes.operations.SignInRoutes;
import kontor.ingress.routes.operations.WhatIfRoutes;
import kontor.ingress.routes.support.FindRoute;
import kontor.ingress.routes.support.RelatedRoute;
import kontor.ingress.routes.tables.LayoutsRoute;
import kontor.ingress.routes.tables.TableRoutes;
import kontor.ingress.server.ActiveRequests;
import kontor.ingress.server.RequestGuard;
import kontor.ingress.server.RequestHandler;
import kontor.ingress.server.WebServers;
import kontor.kernel.access.KeyRingStore;
import kontor.kernel.access.TaskSignatures;
import kontor.kernel.job.JobStore;
import kontor.kernel.lint.Flow;
import kontor.kernel.lint.Flow.Does;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Embedder;
import kontor.kernel.port.Gateway;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store;
import kontor.kernel.purge.PurgeHost;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's HTTP API. It takes over the {@link HttpPort} after all other parts of the node have started, and is stopped first. */
public final class Ingress implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Ingress.class);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(10);

    private final IngressSettings settings;
    private final ActiveRequests activeRequests = new ActiveRequests();
    private final PrometheusMetrics metrics;
    private final EventStreams streams;
    private final EventStreams liveStreams;
    private final LiveRoutes.Shared live;
    private final Sampler sampler;
    private final HttpPort port;
    private final RequestHandler handler;
    private final RequestGuard guard;
    private final Function<Deployed, Router> routers;
    private final IdempotentReplies replies = new IdempotentReplies();
    private final LargeWebhooks largeWebhooks = new LargeWebhooks();
    private final SandboxRoute sandbox = new SandboxRoute();
    private final ApiTokens tokens;
    private final Authenticator authenticator;
    private final AnonymousLimit anonymous;
    private final ReadinessPolls polls;
    private final @Nullable TaskSignatures signatures;
    private final @Nullable OidcClient provider;
    private final StreamGaps gaps;
    private final JobWorkers workers;
    private volatile @Nullable JobWorker jobs;
    private volatile List<String> problems = List.of();

    private Ingress(
            HttpPort port,
            Deployed first,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            NodeMeters meters,
            Keys keys,
            @Nullable TaskSignatures signatures) {
        this.port = port;
        this.settings = port.settings;
        this.signatures = signatures;
        this.gaps = new StreamGaps(store, clock, first.model());
        this.polls = new ReadinessPolls(clock);
        this.anonymous = new AnonymousLimit(settings.customers().perMinute(), System::nanoTime);
        var oidc = settings.access().oidc();
        this.provider = oidc == null ? null : new OidcClient(oidc, clock);
        this.metrics = new PrometheusMetrics(meters.registry());
        this.streams = new EventStreams(settings.limits().streams());
        this.liveStreams = new EventStreams(settings.limits().liveQueries());
        var submitter = new Submitter(gateway, settings.limits().waiters());
        var ids = new IdGenerator(clock);
        var verifier = settings.jwt() == null ? null : new JwtVerifier(settings.jwt(), clock);
        this.authenticator = new Authenticator(settings, keys, verifier, clock);
        // The business's customers send these tokens, so the look-ups must not queue behind people's queries.
        this.tokens = new ApiTokens(store, verifier);
        metrics.gauge("http.waiters", "Requests that wait for their runs", submitter::waiting);
        metrics.gauge("http.streams", "Event streams that are open", streams::count);
        metrics.gauge("http.in.flight", "Requests that are being answered", activeRequests::count);
        this.live = live(gateway);
        var rateLimiter = new RateLimiter(settings.limits().perSecond(), System::nanoTime);
        this.guard = new RequestGuard(settings, rateLimiter, anonymous, authenticator, gateway.lease());
        this.sampler = new Sampler(
                () -> allMetrics(gateway, store),
                metrics.latencies(),
                () -> clock.instant().getEpochSecond(),
                System::nanoTime);
        var forPeople = store.forPeople();

        this.workers = (stored, purges, shared) -> new JobWorker(stored, purges, gateway, clock, shared);
        this.routers = deployed -> {
            meters.add(deployed.model());
            return new Router(routes(
                    new ApiContext(
                            settings, deployed.model(), gateway, forPeople, clock, submitter, ids, deployed.files()),
                    rateLimiter,
                    embedder,
                    deployed));
        };
        this.handler = new RequestHandler(
                routers.apply(first), guard, activeRequests, metrics, port.watchdog, settings.madeUp());
    }

    private LiveRoutes.Shared live(Gateway gateway) {
        var queries = new LiveQueries(gateway);
        metrics.gauge("http.live.queries", "Live queries that are open", liveStreams::count);
        metrics.gauge("http.live.distinct", "Different reads among the open live queries", queries::distinct);
        metrics.gauge("http.live.bytes", "Size of the results that live queries hold", queries::bytes);
        metrics.counterOrGauge(
                "http.live.evaluations_total", "Reads that live queries have made", queries::evaluations);
        return new LiveRoutes.Shared(
                queries, liveStreams, authenticator, settings.limits().liveQueriesPerCaller());
    }

    /** Loads the server's classes on another thread, so that a later start is faster. */
    public static void prepare() {
        Thread.ofPlatform().daemon().name("kontor-http-classes").start(WebServers::loadClasses);
    }

    /** Serves another release. Connections and streams stay open. */
    public void serve(Deployed next) {
        gaps.serve(next.model());
        handler.route(routers.apply(next));
    }

    private interface JobWorkers {
        JobWorker create(JobStore stored, PurgeHost purges, boolean clustered);
    }

    /** Starts the worker of jobs, and stops it with the server. */
    @ApiStatus.Internal
    public void serveJobs(JobStore stored, PurgeHost purges, boolean clustered) {
        var worker = workers.create(stored, purges, clustered);
        jobs = worker;
        worker.start();
    }

    /** Serves the payment page of a development node. */
    @ApiStatus.Internal
    public void serveSandbox(SandboxPages pages) {
        sandbox.serve((method, session, form) -> {
            var page = pages.answer(method, session, form);
            return SandboxRoute.reply(page.status(), page.type(), page.body());
        });
    }

    /** Shows the problems of the last edit in the console; an empty list clears them. */
    public void show(List<String> lines) {
        problems = List.copyOf(lines);
    }

    private static Map<String, Double> allMetrics(Gateway gateway, Queries store) {
        var all = new TreeMap<String, Double>();
        gateway.figures().forEach((name, value) -> all.put("node_" + name, value));
        store.figures().forEach((name, value) -> all.put("store_" + name, value));
        return all;
    }

    /**
     * Starts the server. Refused if the address is not a loopback address and no key is configured (KON-1201), if the
     * port is in use (KON-1202), or if the JWT settings are unsafe (KON-1203).
     *
     * @param settings the server's settings
     * @param model the nouns, verbs and rules of the node's businesses
     * @param gateway accepts messages and operations
     * @param store the node's store
     * @param clock the node's clock
     * @param embedder computes the embeddings of search texts
     * @param does returns the effects of a rule's code, for the console's diagram
     * @param meters the meters that have counted since the node began to start; closed with the server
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

    /** Starts the server of a node that stores releases. */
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

    /** Starts the server of a node that stores keys. */
    public static Ingress start(
            IngressSettings settings,
            Deployed deployed,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            NodeMeters meters,
            Keys keys) {
        return start(settings, deployed, gateway, store, clock, embedder, meters, keys, null);
    }

    /** Starts the server of a node whose tasks can be decided by signed links. */
    public static Ingress start(
            IngressSettings settings,
            Deployed deployed,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            NodeMeters meters,
            Keys keys,
            @Nullable TaskSignatures signatures) {
        var port = HttpPort.open(settings);
        try {
            return start(port, deployed, gateway, store, clock, embedder, meters, keys, signatures);
        } catch (RuntimeException e) {
            port.close();
            throw e;
        }
    }

    /** Serves the API on a port that is already open, and closes that port when it is closed itself. */
    public static Ingress start(
            HttpPort port,
            Deployed deployed,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            NodeMeters meters,
            Keys keys,
            @Nullable TaskSignatures signatures) {
        var ingress = create(port, deployed, gateway, store, clock, embedder, meters, keys, signatures);
        ingress.startAccepting();
        return ingress;
    }

    /** Creates the API of a port, which answers that the node is starting until {@link #startAccepting}. */
    @ApiStatus.Internal
    public static Ingress create(
            HttpPort port,
            Deployed deployed,
            Gateway gateway,
            Store store,
            InstantSource clock,
            Embedder embedder,
            NodeMeters meters,
            Keys keys,
            @Nullable TaskSignatures signatures) {
        port.refuseUnsafeAccess(keys);
        return new Ingress(port, deployed, gateway, store, clock, embedder, meters, keys, signatures);
    }

    /** Takes the port over, so that the readiness check succeeds and requests are served. */
    @ApiStatus.Internal
    public void startAccepting() {
        sampler.start();
        port.handOver(handler);
        LOG.info("listening on {}", url());
    }

    /**
     * Saves the last hour's metrics in a file, so that they survive a restart, and loads those already in it. If the
     * folder is not writable, they stay in memory only and a warning is logged.
     *
     * @param folder the data folder; created if it is missing
     * @param node distinguishes the nodes that share the folder; null if it is not shared
     */
    public void keepFigures(Path folder, @Nullable String node) {
        sampler.persistIn(folder, node == null ? "figures" : "figures-" + node.replaceAll("[^A-Za-z0-9.-]", "_"));
    }

    // The order matters: if two patterns match a path, the earlier one wins.
    private List<Route> routes(ApiContext context, RateLimiter rateLimiter, Embedder embedder, Deployed deployed) {
        var does = deployed.does();
        var routes = new ArrayList<Route>();
        routes.addAll(new StreamRoutes(context, streams, authenticator, gaps).routes());
        routes.addAll(new EventsRoutes(context, tokens).routes());
        routes.addAll(entityRoutes(context, embedder));
        routes.addAll(new FileRoutes(context).routes());
        if (signatures != null) {
            routes.addAll(new DecisionRoutes(context, signatures, anonymous).routes());
            routes.addAll(new UnsubscribeRoutes(context, signatures.signer(), anonymous).routes());
        }
        routes.addAll(new CheckoutRoutes(context, anonymous, deployed.texts()).routes());
        routes.addAll(new PageRoutes(context, anonymous).routes());
        routes.addAll(new RunsRoutes(context, replies).routes());
        routes.addAll(new JobsRoutes(context, () -> jobs).routes());
        routes.addAll(new SchedulesRoutes(context, replies).routes());
        routes.addAll(new ApiRoutes(
                        context,
                        new ApiCallers(
                                tokens,
                                rateLimiter,
                                rule -> does.apply(rule).contains(Flow.ACCOUNT),
                                settings.customers().publicPaths(),
                                anonymous))
                .routes());
        routes.addAll(new WebhookRoutes(context, deployed.webhooks().incoming(), largeWebhooks).routes());
        if (deployed.webhooks().subscribers() != null) {
            routes.addAll(new SubscriptionRoutes(context, deployed.webhooks().subscribers()).routes());
        }
        routes.addAll(new HealthRoutes(context, activeRequests, metrics, polls).routes());
        routes.addAll(new PauseRoutes(context.gateway().nodePause()).routes());
        routes.addAll(new RulePauseRoutes(context).routes());
        routes.addAll(new OverviewRoutes(context, sampler, does).routes());
        routes.add(new ShardsRoute(context).route());
        if (deployed.inventory() != null) {
            routes.addAll(new ReleaseRoutes(context, deployed.inventory(), () -> problems).routes());
            routes.add(new RunExport(context, deployed.inventory()).route());
        }
        if (deployed.foresight() != null) {
            routes.addAll(new WhatIfRoutes(context, deployed.foresight()).routes());
        }
        routes.add(new RelatedRoute(context, deployed.foresight()).route());
        var policy = authenticator.serve(deployed);
        routes.addAll(new KeysRoutes(context, authenticator, policy).routes());
        routes.addAll(new SignInRoutes(context, authenticator.keys(), authenticator.policies(), provider).routes());
        routes.addAll(new ConsoleRoutes().routes());
        routes.addAll(new McpRoutes(context, routes, policy).routes());
        routes.addAll(new OpenApiRoutes(context.model(), authenticator::open, routes).routes());
        routes.forEach(route -> metrics.expect(route.pattern()));
        // It is no part of the API, so the routes that describe the API do not get it.
        return Stream.concat(routes.stream(), Stream.of(sandbox.route())).toList();
    }

    private List<Route> entityRoutes(ApiContext context, Embedder embedder) {
        var versions = new EntityVersions(context.store());
        var writes = new WriteRoutes(context);
        var liveRoutes = live.next();
        var routes = new ArrayList<Route>();
        routes.addAll(new SearchRoutes(context::rows, embedder).routes());
        routes.addAll(new DbRoutes(context, liveRoutes).routes());
        routes.addAll(writes.routes());
        routes.addAll(new ImportRoutes(context, noun -> jobs instanceof JobWorker worker && worker.mayHaveRemoved(noun))
                .routes());
        routes.addAll(new TableRoutes(context, liveRoutes).routes());
        routes.addAll(new HistoryRoutes(context, versions).routes());
        routes.addAll(new TransactionRoutes(context).routes());
        routes.addAll(new VerifyRoutes(context).routes());
        routes.addAll(new VerbRoutes(context).routes());
        routes.addAll(writes.forgetRoutes());
        routes.add(new SharedStreamRoute(liveRoutes, routes, guard::countAgain).route());
        routes.add(new LayoutsRoute(context, authenticator).route());
        routes.add(new FindRoute(context).route());
        return routes;
    }

    /** Returns the port that the server listens on. */
    public int port() {
        return port.number();
    }

    /** Returns the server's URL, such as {@code http://127.0.0.1:8080}. */
    public String url() {
        var host = settings.host().contains(":") ? "[" + settings.host() + "]" : settings.host();
        return "http://" + host + ":" + port();
    }

    /** Whether something, such as a load balancer, has been polling the readiness check. */
    @ApiStatus.Internal
    public boolean isReadinessPolled() {
        return polls.isPolled();
    }

    /** Stops accepting requests: new ones get 503, the readiness check fails, and event streams end. */
    public void stopAccepting() {
        activeRequests.close();
        streams.close();
        liveStreams.close();
        if (jobs instanceof JobWorker worker) {
            worker.close();
        }
    }

    /** Waits up to ten seconds for the requests in progress, then stops. */
    @Override
    public void close() {
        stopAccepting();
        try {
            if (!activeRequests.awaitNone(SHUTDOWN_TIMEOUT)) {
                LOG.warn("{} requests did not finish within {}", activeRequests.count(), SHUTDOWN_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        sampler.close();
        port.close();
        metrics.close();
    }
}
