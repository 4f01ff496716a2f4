package kontor.ingress.routes.support;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import kontor.ingress.Foresight;
import kontor.ingress.bodies.ModelBodies.Row;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.ingress.routes.PolicySender;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.access.Permission;
import kontor.kernel.access.Requirements;
import kontor.kernel.message.Cause;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.VerbModel;
import kontor.kernel.port.Futures;
import kontor.kernel.run.RunRecord;
import org.jspecify.annotations.Nullable;

/** {@code GET /related/{noun}/{id}}: all that an entity's page shows beyond its own state and history. */
public record RelatedRoute(ApiContext context, @Nullable Foresight foresight) {
    private static final Set<String> MONEY = Set.of("Invoice", "Payment", "Refund");

    /** How many built-in rules are followed back to the business's own. */
    private static final int MOST_HOPS = 3;

    @Schema(name = "Related", required = true)
    record Related(
            List<Group> groups,
            List<RelatedRuns.Run> runs,
            List<RelatedMessages.Delayed> delayed,
            List<EntityVerbs.Form> verbs,
            @Schema("What was not searched, and why") List<String> notes,

            @Schema("Why runs or delayed messages may be missing")
            List<String> gaps,

            @Schema("Whether a higher limit would close a gap")
            boolean more,

            @Schema("Absent if the caller may read everything") @Omitted @Nullable
            Openable readable) {}

    @Schema(name = "RelatedGroup", required = true)
    record Group(
            String noun,
            String field,

            @Schema("The rows have one of these in the field")
            List<String> values,

            List<Row> items,
            @Schema("Whether there are older rows") boolean more,

            @Schema("What created an invoice, a payment or a refund, by its id")
            Map<String, Origin> origins) {}

    @Schema(name = "RelatedOrigin")
    record Origin(
            @Nullable String event,
            @Nullable String type,
            @Nullable String run,
            @Nullable String rule,
            @Nullable String by) {}

    /** The nouns whose rows, the rules whose runs, and the types whose messages the caller can open. */
    @Schema(name = "RelatedReadable", required = true)
    record Openable(List<String> nouns, List<String> rules, List<String> types) {}

    public Route route() {
        return Route.get(
                        "/related/{noun}/{id}",
                        "The rows, runs and verbs that belong to an entity",
                        Related.class,
                        this::answer,
                        "related:limit",
                        "related:delayed")
                .needs((rights, noun) -> RequiredAccess.READ_ROWS.missing(rights, noun));
    }

    private Reply answer(Call call) {
        var noun = context.noun(call.variable("noun"));
        int limit = call.query().text("limit") == null
                ? RelatedRows.MOST_ROWS
                : call.query().limit();
        var related = RelatedRows.of(context, call, noun, call.variable("id"), limit);
        var sends = new SendSteps(context.store());
        related.completeForPage(sends);
        var seesRuns = RequiredAccess.SEE_SOME_BUSINESS.isMetBy(call.rights(), "");
        var runs = new RelatedRuns(context, call, related);
        var records = seesRuns ? runs.read() : List.<RunRecord>of();
        var listed = runs.listed(records);
        var delayed = seesRuns
                ? delayed(call, new RelatedMessages(context, call, related, records), sends)
                : List.<RelatedMessages.Delayed>of();
        return Reply.json(
                200,
                new Related(
                        related.groups().stream()
                                .map(group -> view(call, group))
                                .toList(),
                        listed,
                        delayed,
                        new EntityVerbs(context.model(), call.rights(), noun, related.entity())
                                .forms().stream()
                                        .filter(form ->
                                                new PolicySender(context, call).mayName(form.verb(), form.given()))
                                        .toList(),
                        related.notes(),
                        related.gaps().reasons(),
                        related.gaps().isLimited(),
                        call.rights().hasAll(Permission.Operation.READ) ? null : readable(call)));
    }

    private List<RelatedMessages.Delayed> delayed(Call call, RelatedMessages messages, SendSteps sends) {
        return foresight != null && call.query().isTrue("delayed")
                ? messages.ofStore(foresight.past())
                : messages.ofRuns(sends);
    }

    private Group view(Call call, RelatedRows.Group group) {
        var noun = group.noun().name();
        var origins = new LinkedHashMap<String, Origin>();
        // Under a policy, a history names no causes.
        if (MONEY.contains(noun) && context.rows(call, group.noun()).scope().isWhole()) {
            for (var row : group.rows()) {
                Futures.await(context.store().history(noun, row.id(), 0, 1)).stream()
                        .flatMap(event -> Stream.ofNullable(event.cause()))
                        .forEach(cause ->
                                origins.put(row.id(), origin(new RoleFilter(context, call), cause, MOST_HOPS)));
            }
        }
        var rows = group.rows().stream().map(row -> Row.of(row.id(), row.entity()));
        return new Group(noun, group.field(), List.copyOf(group.values()), rows.toList(), group.more(), origins);
    }

    // A built-in rule writes every invoice. The reason is the rule that has asked for it.
    private Origin origin(RoleFilter filter, Cause cause, int hops) {
        if (hops > 0
                && cause.event() instanceof String event
                && cause.rule() instanceof String name
                && context.model().rule(name) instanceof RuleModel rule
                && BuiltIns.has(rule)) {
            var earlier = Futures.await(context.store().message(event))
                    .filter(logged -> logged.message().type().equals(cause.type()))
                    .flatMap(logged -> Optional.ofNullable(logged.message().cause())
                            .filter(one -> one.rule() instanceof String sender
                                    && (filter.sees(logged) || filter.may(Permission.Operation.READ, sender))));
            if (earlier.isPresent()) {
                return origin(filter, earlier.get(), hops - 1);
            }
        }
        return new Origin(cause.event(), cause.type(), cause.run(), cause.rule(), cause.by());
    }

    private Openable readable(Call call) {
        var requirements = new Requirements(context.model());
        return new Openable(
                context.model().nouns().stream()
                        .map(NounModel::name)
                        .filter(call.rights()::seesRows)
                        .toList(),
                context.model().rules().stream()
                        .map(RuleModel::name)
                        .filter(new RoleFilter(context, call)::seesRule)
                        .toList(),
                context.model().verbs().stream()
                        .map(VerbModel::name)
                        .filter(type -> call.rights().has(requirements.toRead(type)))
                        .toList());
    }
}
