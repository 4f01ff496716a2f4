package kontor.ingress.routes.operations;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.ingress.routes.Views;
import kontor.kernel.access.Permission;
import kontor.kernel.model.Json;
import kontor.kernel.model.RuleModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store.Counted;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.run.RunState;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** {@code /runs}: lists and shows runs, and retries, cancels or wakes them. */
public final class RunsRoutes {
    /** Counting the runs in a state stops at this number. */
    private static final int MAX_COUNTED = 10_000;

    private final ApiContext context;
    private final IdempotentReplies replies;
    private final RunBranches branches;

    private enum Flag {
        TRUE,
        FALSE
    }

    public RunsRoutes(ApiContext context, IdempotentReplies replies) {
        this.context = context;
        this.replies = replies;
        this.branches = new RunBranches(context);
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                                "/runs",
                                "Runs, newest first",
                                "Runs",
                                this::list,
                                "state",
                                "rule",
                                "release",
                                "limit",
                                "cursor")
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get("/runs/states", "The number of runs in each state", "RunStates", this::states, "rule")
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get("/runs/{id}", "A run with every step", "Run", this::one)
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                operation("retry", "Retries a failed run", Operation.RETRY),
                operation("cancel", "Cancels a run at its next step, or dismisses a failed one", Operation.CANCEL),
                operation("wake", "Ends a run's sleep, or its wait with a timeout, now", Operation.WAKE));
    }

    private Route operation(String word, String summary, Operation operation) {
        return Route.of(
                        "POST",
                        "/runs/{id}/" + word,
                        new Route.Doc(
                                summary,
                                operation == Operation.RETRY
                                        ? List.of("Idempotency-Key", "retry:newest")
                                        : List.of("Idempotency-Key"),
                                null,
                                200,
                                "RunState"),
                        call -> replies.once(call, one -> operate(one, operation)))
                .needs(RequiredAccess.OPERATE_SOME_BUSINESS);
    }

    private Reply operate(Call call, Operation operation) {
        var id = call.variable("id");
        if (!call.rights().hasAll(Permission.Operation.OPERATE)) {
            new RoleFilter(context, call).requireOperating(requireRun(id).run().rule());
        }
        var newest = call.query().choice("newest", Flag.class) == Flag.TRUE;
        var asked = newest ? Operation.NEWEST : operation;
        if (operation == Operation.RETRY) {
            branches.retry(id, asked, call.by());
        }
        var state = Futures.await(context.gateway().operate(id, asked, call.by()));
        return Reply.json(200, Json.object().put("id", id).put("state", state.word()));
    }

    private Reply list(Call call) {
        var query = call.query();
        var state = query.choice("state", RunState.class);
        var release = query.text("release");
        var rule = query.text("rule");
        var filter = new RoleFilter(context, call);
        filter.requireRule(rule);
        var page = filter.page(
                (limit, cursor) -> release == null
                        ? context.store().runs(state, rule, limit, cursor)
                        : context.store().runsOf(release, state, rule, limit, cursor),
                run -> filter.seesRule(run.rule()));
        return Reply.json(200, Views.page(page, run -> filter.run(run, Views.run(run))));
    }

    private Reply states(Call call) {
        var rules = countedRules(call);
        var counts = Stream.of(RunState.values())
                .map(state -> rules.stream()
                        .map(rule -> context.store().countRuns(state, rule, MAX_COUNTED))
                        .toList())
                .toList();
        return Reply.json(200, Views.list(List.of(RunState.values()), null, state -> {
            var counted =
                    counts.get(state.ordinal()).stream().map(Futures::await).toList();
            long count = counted.stream().mapToLong(Counted::count).sum();
            return Json.object()
                    .put("state", state.word())
                    .put("count", Math.min(count, MAX_COUNTED))
                    .put("more", count > MAX_COUNTED || counted.stream().anyMatch(Counted::more));
        }));
    }

    /** The rules whose runs are counted; null stands for all. */
    private List<@Nullable String> countedRules(Call call) {
        var rule = call.query().text("rule");
        var filter = new RoleFilter(context, call);
        filter.requireRule(rule);
        return rule != null || filter.seesAllRules()
                ? Collections.<@Nullable String>singletonList(rule)
                : Collections.<@Nullable String>unmodifiableList(context.model().rules().stream()
                        .map(RuleModel::name)
                        .filter(filter::seesRule)
                        .toList());
    }

    private RunWithSteps requireRun(String id) {
        return Futures.await(context.store().run(id))
                .orElseThrow(() ->
                        new KontorException(Code.NOT_FOUND, "there is no run '" + id + "'; GET /runs lists them"));
    }

    private Reply one(Call call) {
        var id = call.variable("id");
        var found = requireRun(id);
        var filter = new RoleFilter(context, call);
        filter.requireRule(found.run().rule());
        var message = Futures.await(
                context.store().message(found.run().source(), found.run().message()));
        var view = Views.run(found, message.map(LoggedMessage::message).orElse(null));
        if (!found.run().state().ended()) {
            Futures.await(context.store().openEach(id)).ifPresent(each -> {
                if (each.branches() == null) {
                    view.set("each", Views.each(each));
                } else {
                    view.set("branches", branches.progress(found, each));
                }
            });
        }
        if (found.run().state() == RunState.WAITING && found.run().wakeAt() == null) {
            var gate = Futures.await(context.gateway().placeOf(found.run().shard(), id))
                    .gate();
            if (gate != null) {
                view.set(
                        "queuedAt",
                        FlowViews.queuedAt(context.model(), found.run().rule(), gate));
            }
        }
        return Reply.json(200, filter.run(found.run(), found.steps(), view));
    }
}
