package kontor.ingress.routes.operations;

import java.util.List;
import kontor.ingress.bodies.OperationView;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.access.Permission;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.RulePauses;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.shard.PausedRules;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pauses and resumes single rules. */
@ApiStatus.Internal
public record RulePauseRoutes(ApiContext context) {
    private static final Logger LOG = LoggerFactory.getLogger(RulePauseRoutes.class);
    private static final int HIGHEST_RATE = 1_000_000;

    @Schema(name = "RulePause")
    record View(
            String rule,
            boolean paused,

            @Schema("The most held runs that continue in a second") @Nullable
            Integer rate,

            @Schema("The last ten, newest first") List<OperationView> operations) {}

    @Schema(name = "RulePauses")
    record Views(List<View> items, @Nullable String cursor) {}

    public List<Route> routes() {
        var pause = new Route.Doc("Stops the runs of a rule before their next steps", List.of(), null, 200, View.class);
        var resume =
                new Route.Doc("Lets the runs of a paused rule continue", List.of("resume:rate"), null, 200, View.class);
        return List.of(
                Route.get("/rules/pauses", "The rules that are or have been paused", Views.class, this::list)
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.of("POST", "/rules/{rule}/pause", pause, call -> change(call, true))
                        .needs(RequiredAccess.OPERATE_SOME_BUSINESS),
                Route.of("POST", "/rules/{rule}/resume", resume, call -> change(call, false))
                        .needs(RequiredAccess.OPERATE_SOME_BUSINESS));
    }

    static RuleModel requireRule(Model model, String name) {
        if (model.rule(name) instanceof RuleModel rule) {
            return rule;
        }
        throw new KontorException(
                Code.NOT_FOUND,
                "there is no rule '" + name + "'; GET /rules lists the full names, such as Shop.fulfil");
    }

    private Reply list(Call call) {
        var pauses = context.gateway().nodePause().rules();
        var filter = new RoleFilter(context, call);
        var items = pauses.byRule().keySet().stream()
                .map(name -> view(pauses, name))
                .filter(view -> filter.seesRule(view.rule()));
        return Reply.json(200, new Views(items.toList(), null));
    }

    private Reply change(Call call, boolean paused) {
        var name = call.variable("rule");
        new RoleFilter(context, call).require(Permission.Operation.OPERATE, name);
        var model = context.model();
        var stored = context.gateway().nodePause();
        // A removed rule may still have runs that continue in their own release.
        if (stored.rules().of(model.firstNameOf(name)) == null
                && model.rule(name) == null
                && !Futures.await(context.store().openRuns()).containsKey(name)) {
            requireRule(model, name);
        }
        if (!PausedRules.holds(name)) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "the rule " + name
                            + " carries out people's own changes, and cannot be paused; choose another rule");
        }
        if (paused) {
            context.gateway().requireUpgraded();
        } else {
            JobsRoutes.requireNoBody(context, call);
            JobsRoutes.refuseEmpty(call.query(), "rate");
        }
        Integer rate = !paused && call.query().number("rate", 1) instanceof Long given
                ? Math.clamp(given, 1, HIGHEST_RATE)
                : null;
        var change = new ScheduleChange(paused, call.by(), context.clock().instant());
        var pauses = stored.changeRules(before -> before.after(model.firstNameOf(name), change, rate));
        LOG.info("{} has {} the rule {}", JobsRoutes.caller(call), paused ? "paused" : "resumed", name);
        return Reply.json(200, view(pauses, name));
    }

    private View view(RulePauses pauses, String name) {
        var rule = context.model().rule(name) instanceof RuleModel known ? known.name() : name;
        var pause = pauses.of(context.model().firstNameOf(name));
        return pause == null
                ? new View(rule, false, null, List.of())
                : new View(
                        rule,
                        pause.last().paused(),
                        pause.rate(),
                        pause.changes().stream()
                                .map(one -> OperationView.of(one.paused() ? "pause" : "resume", one.by(), one.at()))
                                .toList());
    }
}
