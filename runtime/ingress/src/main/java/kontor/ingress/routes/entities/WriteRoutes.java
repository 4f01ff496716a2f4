package kontor.ingress.routes.entities;

import static kontor.kernel.access.Permission.Operation.ADMINISTER;
import static kontor.kernel.access.Permission.Operation.WRITE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import kontor.ingress.bodies.MessageBodies.Accepted;
import kontor.ingress.bodies.MessageBodies.Incomplete;
import kontor.ingress.bodies.ModelBodies.EntityChange;
import kontor.ingress.bodies.ModelBodies.NewEntity;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.http.Call;
import kontor.ingress.http.Preconditions;
import kontor.ingress.http.Problems;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.http.UrlPaths;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.EntityVersions;
import kontor.ingress.routes.FileRights;
import kontor.kernel.access.Permission;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.message.Admission;
import kontor.kernel.message.HttpWrite;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Problem;
import kontor.kernel.personal.Erasure;
import kontor.kernel.personal.PendingErasure;
import kontor.kernel.policy.GrantedWrites;
import kontor.kernel.port.Gateway.Admitted;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Writes under {@code /db}. Each is a message whose run performs the write, as a rule's run would. */
public final class WriteRoutes {
    private final ApiContext context;

    public WriteRoutes(ApiContext context) {
        this.context = context;
    }

    public List<Route> routes() {
        var routes = new ArrayList<Route>();
        routes.add(route("POST", "/db/{noun}", "Creates an entity", NewEntity.class, 201, this::create));
        for (var entity : List.of("/db/{noun}/id/{id}", "/db/{noun}/{id}")) {
            routes.add(route("POST", entity, "Creates an entity with this id", NewEntity.class, 201, this::create));
            routes.add(route("PATCH", entity, "Changes fields of an entity", EntityChange.class, 200, this::update));
            routes.add(Route.of(
                            "DELETE",
                            entity,
                            new Route.Doc(
                                    "Deletes an entity; its history stays",
                                    List.of("Idempotency-Key", "If-Match", "Prefer", "traceparent", "forget"),
                                    null,
                                    204,
                                    null),
                            this::delete)
                    .needs(RequiredAccess.WRITE_ROWS));
        }
        return routes;
    }

    /**
     * Returns the routes that forget a person. They must follow the verb routes, so that a noun without personal data
     * can have its own verb {@code forget}.
     */
    public List<Route> forgetRoutes() {
        var doc = new Route.Doc(
                "Destroys the key of a person's data, permanently",
                List.of("Idempotency-Key", "Prefer", "traceparent"),
                null,
                204,
                null);
        return List.of(
                Route.of("POST", "/db/{noun}/id/{id}/forget", doc, this::forget).needs(RequiredAccess.noun(ADMINISTER)),
                Route.of("POST", "/db/{noun}/{id}/forget", doc, this::forget).needs(RequiredAccess.noun(ADMINISTER)));
    }

    private static Route route(
            String method, String pattern, String summary, Class<?> body, int status, Route.Handler handler) {
        var parameters = List.of("Idempotency-Key", "If-Match", "Prefer", "traceparent");
        return Route.of(method, pattern, new Route.Doc(summary, parameters, body, status, Row.class), handler)
                .needs(method.equals("POST") ? RequiredAccess.CREATE_ROWS : RequiredAccess.WRITE_ROWS);
    }

    // --- the writes

    private Reply create(Call call) {
        var noun = context.noun(call.variable("noun"));
        var body = json(call);
        var id = id(call, noun, body);
        var write = new Write(call, noun, id);
        var message = write.granted == null
                ? HttpWrite.create(noun, id, body, write.asked())
                : write.granted.create(body, write.asked());
        return write.submit(message);
    }

    private Reply update(Call call) {
        var noun = context.noun(call.variable("noun"));
        var id = call.variable("id");
        var write = new Write(call, noun, id);
        var changes = withoutSameId(json(call), id);
        return write.submit(
                write.granted == null
                        ? HttpWrite.update(noun, id, changes, write.asked())
                        : write.granted.update(changes, write.asked()));
    }

    private Reply delete(Call call) {
        var noun = context.noun(call.variable("noun"));
        var id = call.variable("id");
        var write = new Write(call, noun, id);
        if (!call.query().flag("forget")) {
            return write.submit(
                    write.granted == null
                            ? HttpWrite.delete(noun, id, write.asked())
                            : write.granted.delete(write.asked()));
        }
        call.require(Permission.noun(ADMINISTER, noun.name()));
        if (!context.model().personal().isPerson(noun)) {
            throw Erasure.noPerson(context.model().personal(), noun).thrown();
        }
        return write.submit(HttpWrite.forget(noun, id, true, write.asked()));
    }

    private Reply forget(Call call) {
        var noun = context.noun(call.variable("noun"));
        var id = call.variable("id");
        var write = new Write(call, noun, id);
        return write.submit(HttpWrite.forget(noun, id, false, write.asked()));
    }

    private JsonNode json(Call call) {
        return call.json(context.maxBodyBytes());
    }

    /** Returns the id of a new entity: from the path, from the body, from a claim, or generated. */
    private String id(Call call, NounModel noun, JsonNode body) {
        var given = body.get("id");
        if (given != null && !given.isNull() && !given.isTextual()) {
            throw Refusal.at(Code.BODY_MISFIT, "/id", "expected text: ids are strings");
        }
        var inBody = given == null || given.isNull() ? null : given.textValue();
        var inPath = call.path().size() > 2 ? call.variable("id") : null;
        if (inPath != null && inBody != null && !inPath.equals(inBody)) {
            throw Refusal.at(Code.BODY_MISFIT, "/id", "the path names '" + inPath + "', the body '" + inBody + "'");
        }
        if (inPath != null) {
            return inPath;
        }
        if (inBody != null) {
            return inBody;
        }
        var claimed = call.rights().has(Permission.noun(WRITE, noun.name()))
                ? Optional.<String>empty()
                : call.rights().grants().claimedId(noun.name());
        return claimed.orElseGet(() -> context.ids().forEntity(call.source(HttpWrite.SOURCE), call.idempotencyKey()));
    }

    private static JsonNode withoutSameId(JsonNode body, String id) {
        return body instanceof ObjectNode object && id.equals(object.path("id").textValue())
                ? object.deepCopy().without("id")
                : body;
    }

    /** Returns the problems in the answer of a refused write. */
    static List<Problem> problems(JsonNode answer) {
        return answer.path("errors")
                .valueStream()
                .map(error -> new Problem(
                        error.path("pointer").asText(), error.path("detail").asText()))
                .toList();
    }

    // --- one write

    /** One write request: its key and precondition, and the reply to its outcome. */
    private final class Write {
        private final Call call;
        private final NounModel noun;
        private final String id;

        /** Null if the caller has the permission to write every row. */
        private final @Nullable GrantedWrites granted;

        Write(Call call, NounModel noun, String id) {
            this.call = call;
            this.noun = noun;
            this.id = id;
            this.granted = call.rights().has(Permission.noun(WRITE, noun.name()))
                    ? null
                    : new GrantedWrites(
                            context.model(),
                            call.rights().grants(),
                            context.store(),
                            noun,
                            id,
                            call.source(HttpWrite.SOURCE));
            Admission.checkId(id, "/id");
        }

        HttpWrite.Asked asked() {
            return new HttpWrite.Asked(
                    context.ids().forMessage(call),
                    context.clock().instant(),
                    call.by(),
                    Preconditions.ifMatch(call),
                    call.traceparent());
        }

        Reply submit(Message write) {
            var message = new FileRights(context, call).admit(write.from(call.source(HttpWrite.SOURCE)), "");
            if (Preconditions.ifNoneMatch(call) && !call.method().equals("POST")) {
                refuseIfExists();
            }
            var admitted = context.submitter().submitAsPreferred(call, message);
            return switch (admitted.answer()) {
                case Outcome.Done(var value) when value.has(PendingErasure.MEMBER) -> pending(admitted, value);
                case Outcome.Done(var value) -> answer(value);
                case Outcome.Refused(var code, var detail, var _) -> refused(code, detail, List.of());
                case null -> unanswered(admitted);
            };
        }

        private Reply pending(Admitted admitted, JsonNode value) {
            if (!admitted.duplicate()) {
                return Reply.json(202, Incomplete.of(Accepted.of(admitted), PendingErasure.in(value)));
            }
            // The stored answer to an Idempotency-Key would stay pending for good.
            var again = new HttpWrite.Asked(
                    context.ids().next(), context.clock().instant(), call.by(), null, call.traceparent());
            return submit(HttpWrite.forget(noun, id, false, again));
        }

        private void refuseIfExists() {
            if (context.entity(noun, id).exists()) {
                throw Preconditions.failed(noun.name() + " '" + id + "' exists, but the request has If-None-Match: *");
            }
        }

        private Reply answer(JsonNode value) {
            int status = value.path("status").asInt();
            if (status >= 400) {
                return problem(status, value);
            }
            if (status == 204) {
                return Reply.empty(204);
            }
            var written = written(value.path("version").asLong());
            var shown = call.rights().scope(noun).show(id, written);
            var row = DbRoutes.row(
                    status, shown.state() == null ? Row.of(id, written).withoutState() : Row.of(id, shown));
            return status == 201
                    ? row.with(
                            HeaderNames.LOCATION,
                            call.prefix() + "/db/" + UrlPaths.encode(noun.name()) + "/id/" + UrlPaths.encode(id))
                    : row;
        }

        /** Returns the entity as this write left it, even if it has changed since. */
        private EntityState written(long version) {
            var now = context.entity(noun, id);
            if (now.version() == 0 || Tombstone.is(now)) {
                throw new KontorException(
                        Code.ENTITY_PURGED,
                        "this request has been carried out, but " + noun.name() + " '" + id
                                + "' was purged since; use a new Idempotency-Key to write it again");
            }
            return now.version() == version && now.exists()
                    ? now
                    : new EntityVersions(context.store()).at(noun, id, version).orElse(now);
        }

        private Reply problem(int status, JsonNode value) {
            var exists = status == 409 && Preconditions.ifNoneMatch(call);
            var code = exists ? Code.OTHER_VERSION.id() : value.path("code").asText();
            return granted == null
                    ? Problems.of(
                            exists ? 412 : status, code, value.path("detail").asText(), problems(value))
                    : refusedUnderPolicy(value);
        }

        private Reply refusedUnderPolicy(JsonNode value) {
            var code = value.path("code").asText();
            var isTaken = Code.ENTITY_EXISTS.is(code) && Preconditions.ifNoneMatch(call);
            return refused(
                    isTaken ? Code.OTHER_VERSION.id() : code,
                    value.path("detail").asText(),
                    problems(value));
        }

        private Reply refused(String code, String detail, List<Problem> problems) {
            return granted == null
                    ? Problems.of(code, detail)
                    : Problems.of(granted.shown(new Refusal(code, detail, problems)));
        }

        private Reply unanswered(Admitted admitted) {
            for (var run : admitted.runs()) {
                if (run.state().ended() && run.error() != null) {
                    return refused(run.error().code(), run.error().detail(), List.of());
                }
            }
            return Reply.json(202, Accepted.of(admitted))
                    .with(
                            HeaderNames.LOCATION,
                            call.prefix() + "/events/" + UrlPaths.encode(admitted.id()) + "?source="
                                    + UrlPaths.encode(call.source(HttpWrite.SOURCE)));
        }
    }
}
