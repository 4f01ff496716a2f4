package kontor.ingress.mcp;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.mcp.JsonRpc.RpcException;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.kernel.access.Policy;
import kontor.kernel.model.Json;
import kontor.kernel.model.Nearest;
import kontor.sdk.spi.Code;

/**
 * {@code POST /mcp}: the businesses as tools of the Model Context Protocol, over its streamable HTTP transport, with
 * JSON responses and without sessions. Both generations of the protocol are supported: the one that begins with
 * {@code initialize} (<a href="https://modelcontextprotocol.io/specification/2025-11-25">2025-11-25</a>), and the
 * stateless one, in which each request states its version
 * (<a href="https://modelcontextprotocol.io/specification/2026-07-28">2026-07-28</a>).
 */
public final class McpRoutes {
    /** More tools than most businesses have, because some clients request only the first page. */
    private static final int PAGE = 250;

    private static final int CACHE_TTL_MILLIS = 60_000;

    private final McpTools tools;
    private final McpFilter filter;
    private final McpCalls calls;
    private final String businesses;
    private final int maxBytes;

    public McpRoutes(ApiContext context, List<Route> routes, Policy policy) {
        this(
                new McpTools(context.model()),
                new McpCalls(routes),
                policy,
                BuiltIns.businesses(context.model()),
                context.maxBodyBytes());
    }

    McpRoutes(McpTools tools, McpCalls calls, Policy policy, List<String> businesses, int maxBytes) {
        this.tools = tools;
        this.filter = new McpFilter(tools, policy);
        this.calls = calls;
        this.businesses = String.join(", ", businesses);
        this.maxBytes = maxBytes;
    }

    public List<Route> routes() {
        var doc = new Route.Doc(
                "The businesses as tools of the Model Context Protocol",
                List.of("mcp:business", "mcp:noun", "Mcp-Protocol-Version", "Mcp-Method", "Mcp-Name"),
                JsonRpc.Request.class,
                200,
                JsonRpc.Answer.class);
        return List.of(Route.of("POST", "/mcp", doc, this::post).needs(RequiredAccess.ANY_CALLER));
    }

    private Reply post(Call call) {
        Origins.check(call);
        var body = call.jsonBytes(maxBytes);
        JsonRpc message;
        try {
            message = JsonRpc.read(body);
        } catch (RpcException e) {
            return e.reply(null);
        }
        if (message == null) {
            return Reply.empty(202);
        }
        try {
            return respond(message, call);
        } catch (RpcException e) {
            return e.reply(message.id());
        }
    }

    private Reply respond(JsonRpc message, Call call) {
        var stateless = McpVersions.isStateless(message, call);
        if (message.id() == null) {
            if (!message.method().startsWith("notifications/")) {
                throw JsonRpc.invalid(message.method() + " is a request, and needs an id");
            }
            return Reply.empty(202);
        }
        if (stateless) {
            McpVersions.check(message, call);
            return message.answer(stateless(message, call));
        }
        return message.answer(withHandshake(message, call));
    }

    // --- the two generations

    private ObjectNode withHandshake(JsonRpc message, Call call) {
        return switch (message.method()) {
            case "initialize" -> initialize(message);
            case "ping" -> Json.object();
            case "tools/list" -> list(message, call);
            case McpVersions.CALL -> callTool(message, call);
            // Clients of this generation interpret a 404 as a lost session.
            default -> throw unknownMethod(200, message.method());
        };
    }

    private ObjectNode stateless(JsonRpc message, Call call) {
        var result = switch (message.method()) {
            case "server/discover" -> cacheable(discover());
            case "tools/list" -> cacheable(list(message, call));
            case McpVersions.CALL -> callTool(message, call);
            default -> throw unknownMethod(404, message.method());
        };
        result.put("resultType", "complete").putObject("_meta").set(McpVersions.META + "serverInfo", server());
        return result;
    }

    private static RpcException unknownMethod(int status, String method) {
        return new RpcException(
                status,
                JsonRpc.METHOD_NOT_FOUND,
                Code.MCP_UNKNOWN_METHOD,
                "there is no method '" + method + "' here; this server offers tools/list and tools/call");
    }

    private static ObjectNode cacheable(ObjectNode result) {
        return result.put("ttlMs", CACHE_TTL_MILLIS).put("cacheScope", "private");
    }

    private ObjectNode initialize(JsonRpc message) {
        var wanted = message.params().path("protocolVersion").asText();
        var result = Json.object()
                .put(
                        "protocolVersion",
                        McpVersions.WITH_HANDSHAKE.contains(wanted) ? wanted : McpVersions.WITH_HANDSHAKE.getFirst());
        capabilities(result).set("serverInfo", server());
        return result.put("instructions", instructions());
    }

    private ObjectNode discover() {
        var result = Json.object();
        McpVersions.SUPPORTED.forEach(result.putArray("supportedVersions")::add);
        return capabilities(result).put("instructions", instructions());
    }

    private static ObjectNode capabilities(ObjectNode result) {
        result.putObject("capabilities").putObject("tools");
        return result;
    }

    private static ObjectNode server() {
        var version = McpRoutes.class.getPackage().getImplementationVersion();
        return Json.object()
                .put("name", "kontor")
                .put("title", "Kontor")
                .put("version", version == null ? "0" : version);
    }

    private String instructions() {
        return "Businesses that run here: " + businesses
                + ". send_... tells them that something happened, or asks them to"
                + " do something; list_, get_, history_ and search_ read their data. Every message starts runs"
                + " of the businesses' rules, which the tools runs and run show.";
    }

    // --- tools

    private ObjectNode list(JsonRpc message, Call call) {
        var all = filter.offered(call);
        int from = cursor(message, all.size());
        int until = Math.min(from + PAGE, all.size());
        var result = Json.object();
        var list = result.putArray("tools");
        all.subList(from, until).forEach(tool -> list.add(tool.description()));
        return until == all.size() ? result : result.put("nextCursor", Integer.toString(until));
    }

    private static int cursor(JsonRpc message, int size) {
        var cursor = message.params().get("cursor");
        if (cursor == null || cursor.isNull()) {
            return 0;
        }
        var text = cursor.asText();
        if (!text.matches("\\d{1,6}") || Integer.parseInt(text) >= size) {
            throw badParams("the cursor '" + text
                    + "' does not belong to tools/list; pass the nextCursor of the previous page");
        }
        return Integer.parseInt(text);
    }

    private ObjectNode callTool(JsonRpc message, Call call) {
        var name = message.params().path("name").asText();
        var tool = tools.find(name);
        if (tool == null) {
            var names = filter.offered(call).stream().map(McpTool::name).toList();
            throw new RpcException(
                    200,
                    JsonRpc.INVALID_PARAMS,
                    Code.MCP_UNKNOWN_TOOL,
                    "there is no tool '" + name + "'; " + Nearest.hint(name, names, "tools/list lists them"));
        }
        var arguments = message.params().get("arguments");
        if (arguments != null && !arguments.isObject()) {
            throw badParams("expected arguments to be an object");
        }
        return calls.call(tool, arguments == null ? Json.object() : (ObjectNode) arguments, call);
    }

    private static RpcException badParams(String detail) {
        return new RpcException(200, JsonRpc.INVALID_PARAMS, Code.MCP_INVALID_PARAMETERS, detail);
    }
}
