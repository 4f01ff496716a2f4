package kontor.ingress.routes.operations;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.metrics.Sampler;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.lint.Flow;
import kontor.kernel.lint.Flow.Does;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway.Member;
import org.jspecify.annotations.Nullable;

/** The console's overview: the rules and their effects, the last hour's metrics, and the nodes of the cluster. */
public final class OverviewRoutes {
    private final ApiContext context;
    private final Sampler sampler;
    private final Function<RuleModel, List<Does>> does;

    @Schema(name = "Rules")
    record Rules(
            List<Rule> items,
            @Nullable String cursor,

            @Schema("False if the queues of a shard are missing")
            boolean complete) {}

    record Rule(
            String rule,
            String business,
            boolean builtIn,
            @Nullable String listens,
            @Nullable String cron,
            boolean answers,
            List<Effect> does,

            @Schema("The messages that cancel its runs. They are also listed as waits")
            List<String> cancelledBy,

            long open,
            @Schema("Runs that flow control holds back") long queued,
            List<FlowViews.Gate> flow) {}

    record Effect(
            @Schema(with = "'enum':['sends','writes','waits','calls']")
            String kind,

            String target) {}

    @Schema(name = "Figures")
    record Figures(
            @Schema("The node's time, in seconds since 1970")
            long time,

            @Schema("Seconds between samples; a larger distance between two times is a gap")
            int every,

            List<Long> times,
            Map<String, List<Double>> series,
            Map<String, Double> now) {}

    @Schema(name = "Cluster")
    record Cluster(
            List<Member> items,
            @Nullable String cursor,
            StoreState store,

            @Schema("The shared settings in which other nodes differ from this one, by their host and port")
            Map<String, List<String>> differingSettings) {}

    record StoreState(
            String kind, boolean answers, @Nullable String trouble) {}

    public OverviewRoutes(ApiContext context, Sampler sampler, Function<RuleModel, List<Does>> does) {
        this.context = context;
        this.sampler = sampler;
        this.does = does;
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                                "/rules",
                                "Every rule with its trigger, its effects and its open runs",
                                Rules.class,
                                this::rules)
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get("/figures", "This node's metrics over the last hour", Figures.class, this::figures, "after")
                        .needs(RequiredAccess.READ_NODE),
                Route.get("/cluster", "The nodes, their shards and the store", Cluster.class, _ -> cluster())
                        .needs(RequiredAccess.READ_NODE));
    }

    private Reply rules(Call call) {
        var filter = new RoleFilter(context, call);
        var open = Futures.await(context.store().openRuns());
        var flow = Futures.await(context.gateway().flow());
        var items = BuiltIns.rules(context.model()).stream()
                .filter(rule -> filter.seesRule(rule.name()))
                .map(rule -> rule(rule, open, flow, filter));
        return Reply.json(200, new Rules(items.toList(), null, flow.complete()));
    }

    private Rule rule(RuleModel rule, Map<String, Long> open, FlowFigures flow, RoleFilter filter) {
        var names = context.model().lineage().part(rule.name()).names();
        var listens = switch (rule.listens()) {
            case Listens.To(var type, var _) -> type;
            case Listens.Ticks _ -> null;
            case Listens.ToAny(var noun) -> noun == null ? "*" : noun + ".*";
        };
        return new Rule(
                rule.name(),
                rule.business(),
                BuiltIns.has(rule),
                listens,
                rule.listens() instanceof Listens.Ticks ticks ? ticks.cron().expression() : null,
                rule.answers(),
                does.apply(rule).stream()
                        .filter(one -> !one.equals(Flow.ACCOUNT))
                        .map(one -> new Effect(one.kind(), one.target()))
                        .toList(),
                rule.flow().openRuns().cancelledBy(),
                names.stream().mapToLong(name -> open.getOrDefault(name, 0L)).sum(),
                flow.queued(names),
                FlowViews.gates(context.model(), rule, flow, filter));
    }

    private Reply figures(Call call) {
        var after = call.query().number("after", 0);
        var series = sampler.series(after == null ? 0 : after);
        long time = context.clock().instant().getEpochSecond();
        return Reply.json(
                200, new Figures(time, Sampler.EVERY_SECONDS, series.times(), series.series(), sampler.now()));
    }

    private Reply cluster() {
        var trouble = context.store().trouble();
        var store = new StoreState(context.store().kind(), trouble == null, trouble);
        return Reply.json(
                200,
                new Cluster(
                        context.gateway().members(),
                        null,
                        store,
                        context.gateway().differingSettings()));
    }
}
