package kontor.ingress.routes.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.helidon.http.WritableHeaders;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.http.Router;
import kontor.ingress.http.UrlPaths;
import kontor.kernel.message.Refusal;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** {@code POST /live}: many live queries on one connection. Each is parsed and authorized by its own route. */
public final class SharedStreamRoute {
    private static final int MAX_QUERIES = 1_000;
    private static final int MAX_BODY_BYTES = 1024 * 1024;

    // An open query stays in memory with its name and its condition.
    private static final int MAX_NAME = 200;
    private static final int MAX_PATH = 32 * 1024;

    private final LiveRoutes live;
    private final Router router;
    private final Function<Call, Optional<Reply>> rateLimit;

    /** By caller and client. A node notices a closed connection only seconds later, and a page changes its queries more often. */
    private final Map<List<String>, SharedStream> open = new ConcurrentHashMap<>();

    @Schema(name = "LiveQueries", required = true)
    record Queries(
            @Schema("By a name of your choice, the path and query of a read: /db/Order?limit=20")
            Map<String, String> queries,

            @Schema("A random text; the stream ends this caller's earlier one with the same text") @Omitted @Nullable
            String client) {}

    /** {@code rateLimit} counts a query as a request, and returns or throws its refusal. */
    public SharedStreamRoute(LiveRoutes live, List<Route> routes, Function<Call, Optional<Reply>> rateLimit) {
        this.live = live;
        this.router = new Router(routes);
        this.rateLimit = rateLimit;
    }

    public Route route() {
        var doc = new Route.Doc(
                "The results of several live queries, as server-sent events", List.of(), Queries.class, 200, null);
        return Route.of("POST", "/live", doc, this::answer)
                .needs(RequiredAccess.alsoForAnyone(RequiredAccess.READ_SOME_NOUN));
    }

    private Reply answer(Call call) {
        var asked = read(call.json(MAX_BODY_BYTES));
        return live.streamed(stream -> serve(call, asked, new SharedStream(live, call, stream)), () -> {});
    }

    private static Queries read(JsonNode body) {
        var given = body.path("queries");
        if (!given.isObject()
                || given.isEmpty()
                || given.size() > MAX_QUERIES
                || !given.valueStream().allMatch(JsonNode::isTextual)) {
            throw Refusal.at(
                    Code.BODY_MISFIT,
                    "/queries",
                    "expected 1 to " + MAX_QUERIES + " paths by name, as {\"queries\":{\"orders\":\"/db/Order\"}}");
        }
        var client = body.path("client").textValue();
        if (body.size() > (client == null ? 1 : 2)) {
            throw Refusal.at(Code.BODY_MISFIT, "", "expected only queries, and optionally a text as client");
        }
        var queries = new LinkedHashMap<String, String>();
        given.properties()
                .forEach(query -> queries.put(query.getKey(), query.getValue().textValue()));
        if (Stream.concat(queries.keySet().stream(), Stream.ofNullable(client))
                .anyMatch(name -> name.length() > MAX_NAME)) {
            throw Refusal.at(
                    Code.BODY_MISFIT,
                    "",
                    "the name of a query or of the client has more than " + MAX_NAME + " characters; shorten it");
        }
        return new Queries(queries, client);
    }

    private void serve(Call call, Queries asked, SharedStream stream) throws IOException {
        var key = List.of(
                LiveRoutes.callerOf(call),
                Objects.requireNonNullElseGet(
                        asked.client, () -> UUID.randomUUID().toString()));
        try {
            begin(call, asked, stream, Optional.ofNullable(open.put(key, stream)));
            stream.follow();
        } finally {
            open.remove(key, stream);
            stream.close();
        }
    }

    private void begin(Call call, Queries asked, SharedStream stream, Optional<SharedStream> earlier) {
        var continued = earlier.map(SharedStream::handOver).orElse(Set.of());
        asked.queries.forEach((name, path) -> add(stream, call, name, path, continued.contains(path)));
        earlier.ifPresent(SharedStream::close);
        // The refused ones count against no limit, and should take no memory.
        asked.queries.clear();
    }

    private void add(SharedStream stream, Call call, String name, String path, boolean isContinued) {
        try {
            var refusal = isContinued ? Optional.<Reply>empty() : rateLimit.apply(call);
            refusal.ifPresentOrElse(
                    problem -> stream.refuse(name, problem), () -> stream.add(name, path, parse(call, path)));
        } catch (RuntimeException e) {
            stream.refuse(name, Problems.of(e));
        }
    }

    private ParsedRead parse(Call outer, String path) {
        if (path.length() > MAX_PATH) {
            throw new KontorException(
                    Code.CONDITION_TOO_LONG,
                    "the live query has " + path.length() + " characters, and up to " + MAX_PATH
                            + " are possible; split its condition");
        }
        var parts = path.split("\\?", 2);
        var call = new Call(
                "GET",
                UrlPaths.split(path.startsWith("/") ? parts[0] : "/" + parts[0]),
                parts.length > 1 ? parts[1] : null,
                WritableHeaders.create(),
                _ -> new byte[0]);
        call.caller(outer.principal(), outer.rights());
        if (router.find(call.method(), call.path()) instanceof Router.Match.Found(var route, var variables)
                && route.handler() instanceof LiveRoutes.Handler handler) {
            call.variables(variables);
            route.authorize(call);
            route.checkQuery(call);
            return handler.parser().apply(call);
        }
        throw new KontorException(
                Code.NOT_FOUND,
                "'" + parts[0] + "' is no live query; expected /db/NOUN, /db/NOUN/count, /db/NOUN/ID or /sums/NOUN");
    }
}
