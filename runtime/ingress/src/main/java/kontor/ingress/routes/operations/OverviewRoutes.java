package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.metrics.Sampler;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.ingress.routes.RoleFilter;
import kontor.ingress.routes.Views;
import kontor.kernel.lint.Flow;
import kontor.kernel.lint.Flow.Does;
import kontor.kernel.model.Json;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.port.Futures;

/** The console's overview: the rules and their effects, the last hour's metrics, and the nodes of the cluster. */
public final class OverviewRoutes {
    private final ApiContext context;
    private final Sampler sampler;
    private final Function<RuleModel, List<Does>> does;

    public OverviewRoutes(ApiContext context, Sampler sampler, Function<RuleModel, List<Does>> does) {
        this.context = context;
        this.sampler = sampler;
        this.does = does;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/rules", "Every rule with its trigger, its effects and its open runs", "Rules", this::rules)
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get("/figures", "This node's metrics over the last hour", "Figures", this::figures, "after")
                        .needs(RequiredAccess.READ_NODE),
                Route.get("/cluster", "The nodes, their shards and the store", "Cluster", _ -> cluster())
                        .needs(RequiredAccess.READ_NODE));
    }

    private Reply rules(Call call) {
        var filter = new RoleFilter(context, call);
        var open = Futures.await(context.store().openRuns());
        var flow = Futures.await(context.gateway().flow());
        var items = new ArrayList<ObjectNode>();
        for (var rule : BuiltIns.rules(context.model())) {
            if (filter.seesRule(rule.name())) {
                items.add(rule(rule, open)
                        .put(
                                "queued",
                                flow.queued(context.model()
                                        .lineage()
                                        .part(rule.name())
                                        .names()))
                        .set("flow", filter.gates(rule, FlowViews.gates(context.model(), rule, flow))));
            }
        }
        return Reply.json(200, Views.list(items, null, item -> item).put("complete", flow.complete()));
    }

    private ObjectNode rule(RuleModel rule, Map<String, Long> open) {
        var view = Json.object()
                .put("rule", rule.name())
                .put("business", rule.business())
                .put("builtIn", BuiltIns.has(rule));
        view.putNull("listens").putNull("cron").put("answers", rule.answers());
        switch (rule.listens()) {
            case Listens.To(var type, var _) -> view.put("listens", type);
            case Listens.Ticks ticks -> view.put("cron", ticks.cron().expression());
            case Listens.ToAny(var noun) -> view.put("listens", noun == null ? "*" : noun + ".*");
        }
        var list = view.putArray("does");
        does.apply(rule).stream()
                .filter(one -> !one.equals(Flow.ACCOUNT))
                .forEach(one -> list.addObject().put("kind", one.kind()).put("target", one.target()));
        return view.put(
                "open",
                context.model().lineage().part(rule.name()).names().stream()
                        .mapToLong(name -> open.getOrDefault(name, 0L))
                        .sum());
    }

    private Reply figures(Call call) {
        var after = call.query().number("after", 0);
        var series = sampler.series(after == null ? 0 : after);
        var body = Json.object()
                .put("time", context.clock().instant().getEpochSecond())
                .put("every", Sampler.EVERY_SECONDS);
        body.set("times", Json.of(series.times()));
        body.set("series", Json.of(series.series()));
        body.set("now", Json.of(sampler.now()));
        return Reply.json(200, body);
    }

    private Reply cluster() {
        var trouble = context.store().trouble();
        var body = Views.list(context.gateway().members(), null, Json::of);
        body.putObject("store")
                .put("kind", context.store().kind())
                .put("answers", trouble == null)
                .put("trouble", trouble);
        return Reply.json(200, body);
    }
}
