package kontor.ingress.routes.messages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import kontor.ingress.bodies.Bodies.AnyObject;
import kontor.ingress.http.Call;
import kontor.ingress.http.MediaType;
import kontor.ingress.http.Prefer;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.http.UrlPaths;
import kontor.ingress.routes.ApiContext;
import kontor.kernel.message.Admission;
import kontor.kernel.message.Admission.Inbound;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.FileForm;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Admitted;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * {@code /api/**}: a business's own API. The request becomes {@code $.API.called}, and the rule's reply is the
 * response.
 */
public final class ApiRoutes {
    /** The source of the messages. */
    static final String SOURCE = "/api";

    /** Response headers that only the server may set. */
    private static final Set<String> SERVER_HEADERS = Set.of(
            "connection",
            "content-length",
            "transfer-encoding",
            "keep-alive",
            "upgrade",
            "trailer",
            "te",
            "date",
            "kontor-body");

    private final ApiContext context;
    private final ApiCallers callers;
    private final HeaderFilter headerFilter;

    /** Whether the business has persons, and a noun with files. Then a small photo is one too: inside its message, forgetting would not reach it. */
    private final boolean keepsFiles;

    public ApiRoutes(ApiContext context, ApiCallers callers) {
        this.context = context;
        this.callers = callers;
        this.keepsFiles = !context.model().personal().persons().isEmpty()
                && context.model().nouns().stream()
                        .anyMatch(noun -> !noun.shape().isBuiltIn() && FileForm.isWithin(noun.shape()));
        this.headerFilter = new HeaderFilter(context.settings().limits().apiHeaders());
    }

    public List<Route> routes() {
        var doc = new Route.Doc(
                "A business's own endpoint; returns the reply of its rule for API.called",
                List.of(),
                AnyObject.class,
                200,
                null);
        return List.of(Route.of("*", "/api/{path...}", doc, this::call).needs(RequiredAccess.NO_CREDENTIAL));
    }

    private Reply call(Call call) {
        try {
            var caller = callers.authenticate(call, context.model().answering(ApiTokens.CALLED));
            return callers.overLimit(call, caller).orElseGet(() -> answer(call, message(call, caller)));
        } catch (KontorException e) {
            // Any other error at this point describes the caller's own request.
            if (Code.statusOf(e.code()) > 500) {
                return problem(e);
            }
            throw e;
        }
    }

    private Reply answer(Call call, Message message) {
        try {
            var admitted = context.submitter().submitAndWait(call, message);
            return switch (admitted.answer()) {
                case Outcome.Done(var value) -> response(call, value);
                case Outcome.Refused(var code, var detail, var _) -> problem(code, detail);
                case null -> unanswered(admitted);
            };
        } catch (KontorException e) {
            return problem(e);
        }
    }

    // An internal error is logged, and its response has only the id of that entry.
    private Reply problem(KontorException failure) {
        return context.settings().customers().hidesErrors() && Code.statusOf(failure.code()) != 500
                ? problem(failure.code(), "")
                : Problems.of(failure);
    }

    private Reply problem(String code, String detail) {
        return context.settings().customers().hidesErrors() && !Code.REFUSED_BY_RULE.is(code)
                ? Problems.withoutDetail(code)
                : Problems.of(code, detail);
    }

    // --- the request

    private Message message(Call call, ApiCallers.Caller caller) {
        var path = "/" + String.join("/", call.path().subList(1, call.path().size()));
        var data = Json.object()
                .put("account", caller.account())
                .put("endpoint", path)
                .put("token", caller.token())
                .put("method", call.method())
                .put("path", path);
        data.set("query", Json.of(call.query().joined()));
        data.set("headers", headerFilter.apply(call.headers()));
        addBody(call, caller, data);
        var key = call.idempotencyKey();
        var message = Admission.admit(
                context.model(),
                new Inbound(
                        context.ids().forMessage(call),
                        key == null ? SOURCE : Call.sourceOf(SOURCE, caller.owner()),
                        ApiTokens.CALLED,
                        null,
                        context.clock().instant(),
                        data,
                        "",
                        caller.account() == null ? null : "api:" + caller.account(),
                        call.traceparent()));
        return message.identifiedBy(content(data));
    }

    // A text that is too large is refused: as a file it would reach a rule that expects it as the body.
    private void addBody(Call call, ApiCallers.Caller caller, ObjectNode data) {
        int max = context.maxBodyBytes();
        var isText = MediaType.of(call).isText();
        var bytes = isText ? call.body(max) : call.nextBytes(max + 1);
        data.set("body", bytes.length > max ? Json.of(null) : body(call, bytes));
        var mayBeInside =
                bytes.length <= max && !(keepsFiles && MediaType.of(call).isBinary(bytes));
        var isInside = bytes.length == 0 || (mayBeInside && RawBodies.add(data, bytes));
        if (!isInside && !isText) {
            data.set(RawBodies.RAW, Json.of(ApiFiles.stored(context.files(), call, caller, bytes)));
            if (Json.bytes(data).length > Admission.MAX_DATA) {
                data.putNull("body");
            }
        }
    }

    // The hash ignores the token and the headers: a retry may carry a renewed token, and proxies number requests.
    private static String content(ObjectNode data) {
        var ignored =
                data.get("body").isNull() ? List.of("token", "headers") : List.of("token", "headers", RawBodies.RAW);
        return Ids.hash(ApiTokens.CALLED, Json.text(data.deepCopy().without(ignored)));
    }

    private static JsonNode body(Call call, byte[] raw) {
        var media = MediaType.of(call);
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

    // --- the response

    private Reply response(Call call, JsonNode value) {
        int status = value.path("status").asInt();
        if (status < 200 || status > 599) {
            throw new KontorException(
                    Code.NO_HTTP_ANSWER,
                    "the rule answered the status " + value.path("status") + "; expected 200 to 599");
        }
        var reply = content(call, status, value);
        for (var header : value.path("headers").properties()) {
            var name = header.getKey().toLowerCase(Locale.ROOT);
            if (!SERVER_HEADERS.contains(name) && !name.equals("content-type")) {
                reply = reply.replacing(
                        HeaderNames.create(header.getKey()),
                        sanitize(header.getValue().asText()));
            }
        }
        return reply.header(HeaderNames.CACHE_CONTROL) == null ? reply : reply.varyingBy("Authorization");
    }

    private Reply content(Call call, int status, JsonNode response) {
        var body = response.path("body");
        if (body.isMissingNode() || body.isNull() || status == 204 || status == 205 || status == 304) {
            return Reply.empty(status);
        }
        var type = contentType(response.path("headers"));
        var binary = ApiFiles.response(context.files(), call, response, type);
        if (binary != null) {
            return binary;
        }
        if (body.isTextual() && (type == null || !MediaType.parse(type).isJson())) {
            return Reply.text(status, type == null ? "text/plain; charset=utf-8" : type, body.textValue());
        }
        return Reply.of(status, type == null ? Reply.JSON : type, Json.bytes(body));
    }

    private static @Nullable String contentType(JsonNode headers) {
        for (var header : headers.properties()) {
            if (header.getKey().equalsIgnoreCase("content-type")) {
                return sanitize(header.getValue().asText());
            }
        }
        return null;
    }

    // Control characters in a value would allow header injection.
    private static String sanitize(String value) {
        return value.replaceAll("\\p{Cntrl}", " ");
    }

    private Reply unanswered(Admitted admitted) {
        for (var run : admitted.runs()) {
            if (run.state().ended() && run.error() != null) {
                return problem(
                        Code.INTERNAL_ERROR.id(),
                        "the rule " + run.rule() + " failed; GET /runs/" + run.id() + " shows why");
            }
        }
        var pauses = context.gateway().nodePause().rules();
        boolean isPaused = admitted.runs().stream()
                .anyMatch(run -> pauses.holds(context.model().firstNameOf(run.rule())));
        return problem(
                Code.ANSWER_TOO_LATE.id(),
                (isPaused
                                ? "the rule is paused"
                                : "the rule did not answer within " + Prefer.MAX_WAIT.toSeconds() + " seconds")
                        + "; its run continues, see /events/" + UrlPaths.encode(admitted.id()) + "?source=" + SOURCE);
    }
}
