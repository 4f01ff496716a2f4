package kontor.ingress;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Admitted;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** {@code /api/**}: a business's own API. The call becomes {@code $.API.called}, the rule's reply is the response. */
final class ApiRoutes {
    /** The source of the messages. */
    static final String SOURCE = "/api";

    /** Response headers that are the server's own business. */
    private static final Set<String> OF_THE_SERVER = Set.of(
            "connection", "content-length", "transfer-encoding", "keep-alive", "upgrade", "trailer", "te", "date");

    private final Node node;
    private final Callers callers;
    private final KeptHeaders kept;

    ApiRoutes(Node node, Callers callers) {
        this.node = node;
        this.callers = callers;
        this.kept = new KeptHeaders(node.settings().limits().apiHeaders());
    }

    List<Route> routes() {
        var about = new Route.About(
                "A business's own endpoint: what its rule for API.called replies", List.of(), "AnyObject", 200, null);
        return List.of(Route.of("*", "/api/{path...}", about, this::call).needs(Need.NO_CREDENTIAL));
    }

    private Reply call(Call call) {
        var caller = callers.of(call, node.model().answering(Tokens.CALLED));

        var admitted = node.waiters().submitAndWait(call, message(call, caller));
        return switch (admitted.answer()) {
            case Outcome.Done(var value) -> response(value);
            case Outcome.Refused(var code, var detail) -> Problems.of(code, detail);
            case null -> unanswered(admitted);
        };
    }

    // --- in

    private Message message(Call call, Callers.Caller caller) {
        var path = "/" + String.join("/", call.path().subList(1, call.path().size()));
        var data = Json.object()
                .put("account", caller.account())
                .put("endpoint", path)
                .put("token", caller.token())
                .put("method", call.method())
                .put("path", path);
        data.set("query", Json.of(call.query().joined()));
        data.set("headers", kept.of(call.headers()));
        var bytes = call.body(node.maxBodyBytes());
        data.set("body", body(call, bytes));
        if (bytes.length > 0 && !RawBodies.add(data, bytes) && data.get("body").isNull()) {
            throw new KontorException(
                    "KON-1413",
                    "the body has " + bytes.length + " bytes that are no text; in Base64 at most " + Admission.MAX_DATA
                            + " are taken");
        }
        var key = call.idempotencyKey();
        var message = Admission.admit(
                node.model(),
                new Inbound(
                        node.ids().forMessage(call),
                        key == null ? SOURCE : Call.sourceOf(SOURCE, caller.owner()),
                        Tokens.CALLED,
                        null,
                        node.clock().instant(),
                        data,
                        "",
                        caller.account() == null ? null : "api:" + caller.account(),
                        call.traceparent()));
        return message.identifiedBy(content(data));
    }

    // A retry may come with a renewed token, and proxies number requests: neither makes another call of it.
    private static String content(ObjectNode data) {
        var ignored =
                data.get("body").isNull() ? List.of("token", "headers") : List.of("token", "headers", RawBodies.RAW);
        return Ids.hash(Tokens.CALLED, Json.text(data.deepCopy().without(ignored)));
    }

    private static JsonNode body(Call call, byte[] raw) {
        var media = MediaTypes.of(call);
        if (media.isBinary(raw)) {
            return Json.of(null);
        }
        var bytes = media.utf8(raw);
        if (bytes.length == 0) {
            return Json.of(null);
        }
        return media.isJson() && call.headers().contains(HeaderNames.CONTENT_TYPE)
                ? Json.parseWhole(bytes)
                : Json.of(new String(bytes, StandardCharsets.UTF_8));
    }

    // --- out

    private static Reply response(JsonNode value) {
        int status = value.path("status").asInt();
        if (status < 200 || status > 599) {
            throw new KontorException(
                    "KON-1502", "the rule answered the status " + value.path("status") + "; expected 200 to 599");
        }
        var reply = content(status, value.path("headers"), value.path("body"));
        for (var header : value.path("headers").properties()) {
            var name = header.getKey().toLowerCase(Locale.ROOT);
            if (!OF_THE_SERVER.contains(name) && !name.equals("content-type")) {
                reply = reply.with(
                        HeaderNames.create(header.getKey()),
                        visible(header.getValue().asText()));
            }
        }
        return reply;
    }

    private static Reply content(int status, JsonNode headers, JsonNode body) {
        if (body.isMissingNode() || body.isNull() || status == 204 || status == 205 || status == 304) {
            return Reply.empty(status);
        }
        var type = contentType(headers);
        if (body.isTextual() && (type == null || !MediaTypes.parse(type).isJson())) {
            return Reply.text(status, type == null ? "text/plain; charset=utf-8" : type, body.textValue());
        }
        return Reply.of(status, type == null ? Reply.JSON : type, Json.bytes(body));
    }

    private static @Nullable String contentType(JsonNode headers) {
        for (var header : headers.properties()) {
            if (header.getKey().equalsIgnoreCase("content-type")) {
                return visible(header.getValue().asText());
            }
        }
        return null;
    }

    // A header's value must not break out of its line.
    private static String visible(String value) {
        return value.replaceAll("\\p{Cntrl}", " ");
    }

    private static Reply unanswered(Admitted admitted) {
        for (var run : admitted.runs()) {
            if (run.state().ended() && run.error() != null) {
                return Problems.of(
                        500,
                        "KON-1500",
                        "the rule " + run.rule() + " failed; GET /runs/" + run.id() + " tells why",
                        List.of());
            }
        }
        return Problems.of(
                "KON-1505",
                "the rule did not answer within " + Prefer.LONGEST.toSeconds()
                        + " seconds; its run goes on, see /events/" + Paths.encode(admitted.id()) + "?source="
                        + SOURCE);
    }
}
