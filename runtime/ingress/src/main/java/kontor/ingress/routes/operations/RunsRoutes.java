package kontor.ingress.routes.operations;

import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.BuiltIns;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.Names;
import kontor.kernel.access.Permission;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.model.RuleModel;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Queries;
import kontor.kernel.port.Store.Counted;
import kontor.kernel.port.Store.LoggedMessage;
import kontor.kernel.port.Store.RunWithSteps;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunSelection;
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

    @Schema(name = "Runs", required = true)
    record Runs(List<RunViews.Run> items, @Nullable String cursor) {}

    @Schema(name = "RunStates")
    record States(List<StateCount> items, @Nullable String cursor) {}

    record StateCount(
            RunState state,
            @Schema(with = "'maximum':" + MAX_COUNTED) long count,

            @Schema("Whether there are more than were counted")
            boolean more) {}

    @Schema(name = "RunState", required = true)
    record Operated(String id, RunState state) {}

    @Schema(name = "CancelledRun")
    record Cancelled(
            String id,
            RunState state,

            @Schema("The effects that a cancellation without undo leaves, if there are any") @Omitted
            RunViews.@Nullable InEffect inEffect) {}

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
                                Runs.class,
                                this::list,
                                SelectionParameters.and("runs:own", "limit", "cursor"))
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get(
                                "/runs/causes",
                                "The selected runs, counted by rule and error code",
                                RunCauses.class,
                                this::causes,
                                SelectionParameters.and("cursor"))
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get("/runs/states", "The number of runs in each state", States.class, this::states, "rule")
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get("/runs/{id}", "A run with every step", RunViews.Run.class, this::one)
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                operation(
                        "retry", "Retries a failed run", Operated.class, this::retry, "retry:newest", "retry:effects"),
                operation(
                        "cancel",
                        "Cancels a run at its next step, or dismisses a failed one",
                        Cancelled.class,
                        this::cancel,
                        "cancel:undo"),
                operation("wake", "Ends a run's sleep, or its wait with a timeout, now", Operated.class, this::wake));
    }

    private Route operation(
            String word,
            String summary,
            Class<? extends Record> reply,
            Function<Call, Record> action,
            String... options) {
        var parameters =
                Stream.concat(Stream.of("Idempotency-Key"), Stream.of(options)).toList();
        return Route.of(
                        "POST",
                        "/runs/{id}/" + word,
                        new Route.Doc(summary, parameters, null, 200, reply),
                        call -> replies.once(call, one -> Reply.json(200, action.apply(permitted(one)))))
                .needs(RequiredAccess.OPERATE_SOME_BUSINESS);
    }

    private Call permitted(Call call) {
        if (!call.rights().hasAll(Permission.Operation.OPERATE)) {
            new RoleFilter(context, call)
                    .requireOperating(requireRun(call.variable("id")).run().rule());
        }
        return call;
    }

    private Operated operate(Call call, Operation operation) {
        var id = call.variable("id");
        return new Operated(id, branches.operateWhole(id, operation, call.by(), effects(call, operation)));
    }

    /** Returns the confirmation of a retry, if the call has one. */
    static @Nullable Effects effects(Call call, Operation operation) {
        boolean retries = operation == Operation.RETRY || operation == Operation.NEWEST;
        return retries ? call.query().choice("effects", Effects.class) : null;
    }

    private Operated retry(Call call) {
        var asked = call.query().isTrue("newest") ? Operation.NEWEST : Operation.RETRY;

        return operate(call, asked);
    }

    private Operated wake(Call call) {
        return operate(call, Operation.WAKE);
    }

    private Cancelled cancel(Call call) {
        boolean undoes = call.query().isTrue("undo");
        var done = operate(call, undoes ? Operation.UNDO : Operation.CANCEL);
        var left = undoes
                ? null
                : Futures.await(context.store().run(done.id()))
                        .map(new RunViews(new RoleFilter(context, call))::inEffect)
                        .orElse(null);
        return new Cancelled(done.id(), done.state(), left);
    }

    private RoleFilter.Pages<RunRecord> shown(RoleFilter filter, RunSelection selection, boolean onlyOwn) {
        filter.requireRule(selection.rule());
        RoleFilter.Pages<RunRecord> candidates =
                (limit, cursor) -> selection.candidates(context.store(), limit, cursor);
        ToLongFunction<RunRecord> size = run -> Sizes.of(run.result());
        Predicate<RunRecord> wanted = run -> selection.accepts(run) && (!onlyOwn || isOwn(run));
        if (selection.subject() instanceof String subject) {
            // A caller who may only operate a rule is not shown the subjects of its runs, and must not guess them.
            return filter.about(
                    candidates,
                    (limit, cursor) -> selection.ofAllSubjects(context.store(), limit, cursor),
                    run -> run.isAbout(subject) && wanted.test(run) && filter.missing(run) == null,
                    size);
        }
        return selection.needsNoTest() && !onlyOwn
                ? candidates
                : (limit, cursor) -> Queries.matching(
                        candidates::read, run -> wanted.test(run) && filter.seesRule(run.rule()), size, limit, cursor);
    }

    private static boolean isOwn(RunRecord run) {
        return !BuiltIns.hasRule(run.rule()) && !run.rule().equals(Names.WRITE_RULE);
    }

    private Reply causes(Call call) {
        var selection = SelectionParameters.read(call.query(), context.model());
        var filter = new RoleFilter(context, call);
        return Reply.json(
                200,
                RunCauses.of(
                        context,
                        call,
                        shown(filter, selection, false),
                        run -> filter.seesRule(run.rule()) && branches.isAbout(run, selection.subject())));
    }

    private Reply list(Call call) {
        var selection = SelectionParameters.read(call.query(), context.model());
        var filter = new RoleFilter(context, call);
        var pages = shown(filter, selection, call.query().isTrue("own"));
        var page = selection.subject() == null
                ? filter.page(pages, run -> filter.seesRule(run.rule()))
                : filter.filtered(pages, run -> branches.isAbout(run, selection.subject()));
        var runs = page.items().stream().map(new RunViews(filter)::listed);
        return Reply.json(200, new HiddenTokens(context, call).inList(new Runs(runs.toList(), page.cursor())));
    }

    private Reply states(Call call) {
        var rules = countedRules(call);
        var counts = Stream.of(RunState.values())
                .map(state -> rules.stream()
                        .map(rule -> context.store().countRuns(state, rule, MAX_COUNTED))
                        .toList())
                .toList();
        var items = Stream.of(RunState.values()).map(state -> {
            var counted =
                    counts.get(state.ordinal()).stream().map(Futures::await).toList();
            long count = counted.stream().mapToLong(Counted::count).sum();
            var more = count > MAX_COUNTED || counted.stream().anyMatch(Counted::more);
            return new StateCount(state, Math.min(count, MAX_COUNTED), more);
        });
        return Reply.json(200, new States(items.toList(), null));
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
        var retained = message.map(LoggedMessage::message).orElse(null);
        var retry = RetryEffects.of(found, context.store(), context.model());
        var view = new RunViews(filter).whole(found, retained, waits(found, filter), retry);
        return Reply.json(200, new HiddenTokens(context, call).inView(found, view));
    }

    private RunViews.Waits waits(RunWithSteps found, RoleFilter filter) {
        var run = found.run();
        var each = run.state().ended()
                ? null
                : Futures.await(context.store().openEach(run.id())).orElse(null);
        // An earlier version has stored a run at a gate like any other that waits.
        var place = run.phase() == RunPhase.QUEUED || (run.state() == RunState.WAITING && run.wakeAt() == null)
                ? Futures.await(context.gateway().placeOf(run.shard(), run.id()))
                : new FlowFigures.Place(null);
        var gate = place.gate();
        return new RunViews.Waits(
                each == null || each.noun().isEmpty()
                        ? null
                        : new RunViews.Each(each.noun(), each.completed(), each.failed()),
                each == null || each.branches() == null ? null : branches.progress(found, each),
                gate == null ? null : FlowViews.queuedAt(context.model(), run.rule(), gate),
                place.hold() == null ? null : FlowViews.HoldView.of(place.hold(), other -> sees(filter, other)));
    }

    // A shared limit may be taken by a run of another business.
    private boolean sees(RoleFilter filter, String run) {
        return filter.seesAllRules()
                || Futures.await(context.store().run(run))
                        .filter(found -> filter.seesRule(found.run().rule()))
                        .isPresent();
    }
}
