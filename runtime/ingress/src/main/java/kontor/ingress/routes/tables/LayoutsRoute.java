package kontor.ingress.routes.tables;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import kontor.ingress.access.Authenticator;
import kontor.ingress.access.Principal;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.references.ReferenceField;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Rights;
import kontor.kernel.model.JsonSchema;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shape;
import kontor.kernel.model.Shape.FieldShape;
import kontor.kernel.policy.RowScope;
import org.jspecify.annotations.Nullable;

/** {@code GET /layouts}: what a caller or a role can read, write and send, for {@code kontor client}. */
public record LayoutsRoute(ApiContext context, Authenticator authenticator) {
    private static final String ANYONE = "anyone";

    @Schema(name = "Layouts", required = true)
    record Layouts(Map<String, NounLayout> nouns, Map<String, VerbLayout> verbs) {}

    /** Each schema is absent if the caller may not do that. */
    @Schema(required = true)
    record NounLayout(
            @Omitted @Nullable ObjectNode read,
            @Omitted @Nullable ObjectNode create,
            @Omitted @Nullable ObjectNode change,
            @Schema("The fields that only some rows show") List<String> partlyHidden,
            List<Reference> references) {}

    @Schema(required = true)
    record Reference(
            String field,
            String noun,
            @Schema("The number of lists around an id") int lists) {}

    @Schema(required = true)
    record VerbLayout(ObjectNode payload, @Omitted @Nullable ObjectNode reply) {}

    public Route route() {
        return Route.get(
                        "/layouts",
                        "The schemas of the nouns and verbs that a caller may use",
                        Layouts.class,
                        this::answer,
                        "role")
                .needs((rights, noun) ->
                        writesSomething(rights) ? null : RequiredAccess.READ_SOME_NOUN.missing(rights, noun));
    }

    private static boolean writesSomething(Rights rights) {
        return rights.grants().hasRole()
                || RequiredAccess.SEND_SOME_VERB.isMetBy(rights, "")
                || rights.hasSome(Permission.Operation.WRITE, Permission.Scope.NOUN);
    }

    private Reply answer(Call call) {
        var rights = rights(call);
        var nouns = new TreeMap<String, NounLayout>();
        for (var noun : context.model().nouns()) {
            var layout = layout(noun, rights);
            if (layout.read != null || layout.create != null) {
                nouns.put(noun.name(), layout);
            }
        }
        var verbs = new TreeMap<String, VerbLayout>();
        for (var verb : context.model().verbs()) {
            if (verb.external() && rights.maySend(verb.name())) {
                var sent = rights.asSent(verb);
                verbs.put(
                        verb.name(),
                        new VerbLayout(
                                JsonSchema.forApi(sent.shape()),
                                sent.reply() == null ? null : JsonSchema.forApi(erasable(sent.reply()))));
            }
        }
        return Reply.json(200, new Layouts(nouns, verbs));
    }

    private Rights rights(Call call) {
        var asked = call.query().names("role");
        if (asked.isEmpty()) {
            return call.rights();
        }
        call.require(Permission.ADMINISTER);
        var policies = authenticator.policies();
        var known = context.settings().access().roles().with(policies.roles());
        var hasRoleOfThatName =
                known.all().stream().anyMatch(role -> role.name().equals(ANYONE));
        var roles = asked.stream()
                .filter(role -> hasRoleOfThatName || !role.equals(ANYONE))
                .map(known::require)
                .toList();
        // No row is read. A claim has a value so that the fields which it fills become optional.
        var claims = policies.claims().stream().collect(Collectors.toMap(claim -> claim, List::of));
        return authenticator.rights(new Principal(null, Principal.Kind.KEY, roles, null, claims, Map.of(), Map.of()));
    }

    private NounLayout layout(NounModel noun, Rights rights) {
        var scope = rights.scope(noun);
        var grants = rights.grants();
        var writes = rights.has(Permission.noun(Permission.Operation.WRITE, noun.name()));
        var changeable = writes ? RowScope.whole(noun) : grants.writable(noun);
        return new NounLayout(
                scope.isEmpty() ? null : JsonSchema.forApi(erasable(scope.noun().shape())),
                writes || grants.creates(noun.name())
                        ? JsonSchema.forApi(writes ? noun.shape() : grants.asCreated(noun))
                        : null,
                changeable.isEmpty()
                        ? null
                        : JsonSchema.forApi(changeable.noun().shape()),
                scope.noun().fields().stream()
                        .map(FieldShape::name)
                        .filter(field -> scope.showing(field) != null)
                        .toList(),
                ReferenceField.of(context.model(), scope.noun()).stream()
                        .filter(field -> rights.seesRows(field.target().name()))
                        .map(field -> new Reference(field.path(), field.target().name(), field.lists()))
                        .toList());
    }

    /** Returns a shape in which personal fields may be null, as they are after an erasure. A primitive becomes 0 or false instead. */
    private static Shape erasable(Shape shape) {
        return switch (shape) {
            case Shape.Struct record ->
                new Shape.Struct(
                        record.type(),
                        record.fields().stream()
                                .map(field -> record.isPersonal(field)
                                                && !(record.declaredType(field) instanceof Class<?> type
                                                        && type.isPrimitive())
                                        ? field.optional()
                                        : field)
                                .map(field -> field.with(erasable(field.shape()), field.evolution()))
                                .toList(),
                        record.open());
            case Shape.ListOf(var element) -> new Shape.ListOf(erasable(element));
            case Shape.MapOf(var element) -> new Shape.MapOf(erasable(element));
            default -> shape;
        };
    }
}
