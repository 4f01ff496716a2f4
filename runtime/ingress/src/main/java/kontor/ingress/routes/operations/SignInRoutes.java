package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.helidon.http.HeaderNames;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.ingress.access.Keys;
import kontor.ingress.access.OidcClient;
import kontor.ingress.access.Principal;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.Bodies.AnyObject;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.JsonMembers;
import kontor.kernel.access.Permission;
import kontor.kernel.message.Refusal;
import kontor.kernel.model.Json;
import kontor.kernel.policy.Policies;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * {@code /auth}: the caller's own identity, and the console's sign-in. The browser keeps the state and the PKCE verifier between
 * the two steps, so any node of a cluster can answer either. No cookie is set, so no other site can act for a person.
 */
public final class SignInRoutes {
    private static final int MAX_BODY_BYTES = 16 * 1024;

    /** The areas that the console offers only to callers who may use them. */
    private static final Map<String, RequiredAccess> AREAS = Map.ofEntries(
            Map.entry("administer", RequiredAccess.ADMINISTER),
            Map.entry("everything", RequiredAccess.READ_ALL),
            Map.entry("node", RequiredAccess.READ_NODE),
            Map.entry("entities", RequiredAccess.READ_SOME_NOUN),
            Map.entry("messages", RequiredAccess.READ_SOME_MESSAGE),
            Map.entry("send", RequiredAccess.SEND_SOME_VERB),
            Map.entry("runs", RequiredAccess.SEE_SOME_BUSINESS),
            Map.entry("operate", RequiredAccess.OPERATE_SOME_BUSINESS),
            Map.entry("tasks", seeing("Task")),
            Map.entry("deliveries", seeing("Delivery")),
            Map.entry("redeliver", RequiredAccess.of(Permission.verb(Permission.Operation.WRITE, "Delivery.release"))));

    private final ApiContext context;
    private final Keys keys;
    private final Policies policies;
    private final @Nullable OidcClient provider;

    @Schema(name = "Caller")
    record Caller(
            @Nullable String name,
            String kind,
            @Nullable String expiresAt,
            List<String> roles,
            List<String> permissions,
            List<String> areas,
            @Omitted @Nullable Map<String, List<String>> claims,
            @Omitted @Nullable Map<String, String> ignoredClaims,
            @Omitted @Nullable Map<String, String> withheldRoles) {}

    public SignInRoutes(ApiContext context, Keys keys, Policies policies, @Nullable OidcClient provider) {
        this.policies = policies;
        this.context = context;
        this.keys = keys;
        this.provider = provider;
    }

    private static RequiredAccess seeing(String noun) {
        return (rights, _) -> RequiredAccess.READ_ROWS.missing(rights, noun);
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/auth", "Whether people can sign in", AnyObject.class, _ -> options())
                        .needs(RequiredAccess.NO_CREDENTIAL),
                Route.get("/auth/me", "The caller, with its roles and permissions", Caller.class, this::me)
                        .needs(RequiredAccess.ANY_CALLER),
                post("/auth/start", "Begins a sign-in with OpenID Connect", this::start)
                        .needs(RequiredAccess.NO_CREDENTIAL),
                post("/auth/finish", "Exchanges the provider's code for a session", this::finish)
                        .needs(RequiredAccess.NO_CREDENTIAL),
                post("/auth/sign-out", "Ends the caller's session", this::signOut)
                        .needs(RequiredAccess.ANY_CALLER));
    }

    private static Route post(String pattern, String summary, Route.Handler handler) {
        return Route.of(
                "POST", pattern, new Route.Doc(summary, List.of(), AnyObject.class, 200, AnyObject.class), handler);
    }

    private Reply options() {
        return reply(Json.object().put("signIn", provider != null));
    }

    private Reply me(Call call) {
        var caller = Objects.requireNonNull(call.principal());
        var permissions = context
                .settings()
                .access()
                .roles()
                .permissions(caller.kind() == Principal.Kind.CUSTOMER ? List.of() : caller.roles())
                .stream()
                .map(Permission::toString);
        var areas = AREAS.entrySet().stream()
                .filter(area -> area.getValue().isMetBy(call.rights(), ""))
                .map(Map.Entry::getKey)
                .sorted();
        return reply(new Caller(
                caller.name(),
                Json.wireName(caller.kind()),
                Bodies.time(caller.expiresAt()),
                caller.roles(),
                permissions.toList(),
                areas.toList(),
                caller.claims().isEmpty() ? null : caller.claims(),
                caller.ignoredClaims().isEmpty() ? null : caller.ignoredClaims(),
                caller.withheldRoles().isEmpty() ? null : caller.withheldRoles()));
    }

    private Reply start(Call call) {
        var start = provider().start(JsonMembers.required(body(call), "redirect", ""));
        return reply(Json.object()
                .put("url", start.url())
                .put("state", start.state())
                .put("verifier", start.verifier())
                .put("redirect", start.redirect()));
    }

    private Reply finish(Call call) {
        var client = provider();
        var body = body(call);
        var person = client.finish(
                JsonMembers.required(body, "code", ""),
                JsonMembers.required(body, "verifier", ""),
                JsonMembers.required(body, "redirect", ""),
                policies.claims());
        var roles = context.settings()
                .access()
                .roles()
                .with(policies.roles())
                .ofNamed(person.isNamed(), person.roles(), person.groups());
        if (roles.isEmpty()) {
            throw new KontorException(
                    Code.NO_ROLE,
                    person.name() + " has signed in, but has no role here; ask an administrator for one (a role at the"
                            + " identity provider, or groups or people in http.roles): "
                            + String.join("; ", person.hindrances()));
        }
        var key = keys.signIn(person.name(), roles, person.claims(), client.session(), client.stamp());
        return reply(Json.object().put("name", person.name()).put("key", key));
    }

    private Reply signOut(Call call) {
        var token = call.bearerToken();
        var person = Objects.requireNonNull(call.principal()).kind() == Principal.Kind.PERSON;
        if (person && token != null) {
            keys.signOut(token);
        }
        return reply(Json.object().put("signedOut", person));
    }

    private OidcClient provider() {
        if (provider == null) {
            throw new KontorException(Code.NOT_FOUND, "this node has no identity provider (http.oidc); use a key");
        }
        return provider;
    }

    private static ObjectNode body(Call call) {
        if (call.json(MAX_BODY_BYTES) instanceof ObjectNode body) {
            return body;
        }
        throw Refusal.at(Code.BODY_MISFIT, "", "expected an object");
    }

    private static Reply reply(Object body) {
        return Reply.json(200, body).with(HeaderNames.CACHE_CONTROL, "no-store");
    }
}
