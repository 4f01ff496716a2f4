package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import kontor.ingress.access.Authenticator;
import kontor.ingress.access.KeyAdmin;
import kontor.ingress.access.KeyClaims;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.KeyBodies.Key;
import kontor.ingress.bodies.KeyBodies.KeyList;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.JsonMembers;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Policy;
import kontor.kernel.access.Roles;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Fit;
import kontor.kernel.model.Json;
import kontor.kernel.model.Nearest;
import kontor.kernel.policy.Policies;
import kontor.kernel.text.TimeText;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /keys} and {@code /roles}, for administrators. */
public final class KeysRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(KeysRoutes.class);
    private static final int MAX_BODY_BYTES = 64 * 1024;

    private final Authenticator authenticator;
    private final Policy policy;
    private final Policies policies;
    private final Roles roles;
    private final KeyAdmin admin;

    @Schema(name = "NewKey", required = true)
    record NewKey(
            String name,
            List<String> roles,

            @Schema("For policies: each claim is a text or a list of texts") @Omitted @Nullable
            ObjectNode claims,

            @Omitted @Nullable Instant expiresAt) {}

    @Schema(name = "KeyRotation")
    record Rotation(
            @Schema("How long the old secret still works") int graceSeconds) {}

    @Schema(name = "Role")
    record RoleView(String role, List<String> permissions) {}

    @Schema(name = "Roles", required = true)
    record RoleList(List<RoleView> items, @Nullable String cursor) {}

    public KeysRoutes(ApiContext context, Authenticator authenticator, Policy policy) {
        this.authenticator = authenticator;
        this.policy = policy;
        this.policies = authenticator.policies();
        this.roles = context.settings().access().roles().with(policies.roles());
        this.admin = new KeyAdmin(
                authenticator.keys(), roles, context.settings().keys().keySet());
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/keys", "Keys, and people who are signed in", KeyList.class, _ -> reply(200, admin.list())),
                post("/keys", "Creates a key, and shows its secret once", NewKey.class, 201, this::add),
                post("/keys/{id}/rotate", "Gives a key a new secret", Rotation.class, 200, this::rotate),
                Route.of(
                        "POST",
                        "/keys/{id}/revoke",
                        new Route.Doc("Revokes a key, or signs a person out", List.of(), null, 200, Key.class),
                        call -> logged(call, "revoked", 200, admin.revoke(call.variable("id"), call.by()))),
                Route.get("/roles", "The named roles with their permissions", RoleList.class, _ -> roles()));
    }

    private static Route post(String pattern, String summary, Class<?> body, int status, Route.Handler handler) {
        return Route.of("POST", pattern, new Route.Doc(summary, List.of(), body, status, Key.class), handler);
    }

    private Reply add(Call call) {
        var body = body(call, NewKey.class);
        var given = body.path("roles");
        if (!given.isArray() || !given.valueStream().allMatch(JsonNode::isTextual)) {
            throw Refusal.at(Code.BODY_MISFIT, "/roles", "expected a list of roles, as [\"reader\"]");
        }
        var wanted = given.valueStream().map(JsonNode::textValue).toList();
        wanted.forEach(this::requireTarget);
        var expires = body.hasNonNull("expiresAt") ? expiry(body) : null;
        var claims = KeyClaims.read(body.path("claims"));
        var made = admin.add(JsonMembers.required(body, "name", ""), wanted, claims, expires, call.by());
        var missing = KeyClaims.missing(policies, wanted, claims);
        if (!missing.isEmpty()) {
            made.set("missingClaims", Json.of(missing));
        }
        return logged(call, "added", 201, made.put("open", authenticator.open()));
    }

    private static Instant expiry(ObjectNode body) {
        try {
            return TimeText.instant(JsonMembers.required(body, "expiresAt", ""));
        } catch (DateTimeException e) {
            throw Refusal.at(Code.BODY_MISFIT, "/expiresAt", String.valueOf(e.getMessage()));
        }
    }

    // Without this check, a misspelt noun would be noticed only when the key is used.
    private void requireTarget(String given) {
        var role = roles.require(given);
        var unknown = role.contains(":") ? policy.unknownTarget(Permission.parse(role)) : null;
        if (unknown != null) {
            throw Refusal.at(Code.INVALID_ROLE, "/roles", role + " would allow nothing: " + unknown);
        }
    }

    private Reply rotate(Call call) {
        var grace = body(call, Rotation.class).path("graceSeconds");
        if (!grace.isMissingNode() && !grace.isNull() && !grace.isInt()) {
            throw Refusal.at(Code.BODY_MISFIT, "/graceSeconds", "expected a whole number of seconds, up to 30 days");
        }
        var rotated = admin.rotate(call.variable("id"), Duration.ofSeconds(grace.asInt()), call.by());
        return logged(call, "rotated", 200, rotated);
    }

    private static ObjectNode body(Call call, Class<? extends Record> request) {
        var members = Bodies.members(request);
        var bytes = call.jsonBytes(MAX_BODY_BYTES);
        if (!((bytes.length == 0 ? Json.object() : Json.parseWhole(bytes)) instanceof ObjectNode body)) {
            throw Refusal.at(Code.BODY_MISFIT, "", "expected an object with " + String.join(", ", members));
        }
        body.fieldNames().forEachRemaining(name -> {
            if (!members.contains(name)) {
                var hint = Nearest.hint(name, members, "expected " + String.join(", ", members));
                throw Refusal.at(Code.BODY_MISFIT, "/" + Fit.escape(name), "unknown member; " + hint);
            }
        });
        return body;
    }

    private static Reply logged(Call call, String done, int status, ObjectNode key) {
        var by = call.by() == null ? "a caller on this machine" : call.by();
        LOG.info("{} {} the key {} with the roles {}", by, done, key.path("name"), key.path("roles"));
        return reply(status, key);
    }

    private static Reply reply(int status, ObjectNode body) {
        return Reply.json(status, body).with(HeaderNames.CACHE_CONTROL, "no-store");
    }

    private Reply roles() {
        var items = roles.all().stream()
                .map(role -> new RoleView(
                        role.name(),
                        role.permissions().stream().map(Permission::toString).toList()));
        return Reply.json(200, new RoleList(items.toList(), null));
    }
}
