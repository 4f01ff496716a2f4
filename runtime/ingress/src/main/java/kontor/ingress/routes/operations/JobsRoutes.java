package kontor.ingress.routes.operations;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.QueryString;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.access.Permission;
import kontor.kernel.job.RunJob;
import kontor.kernel.model.Json;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.RunSelection;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.RunLifecycle;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /jobs}: starts, shows and stops the operations on selections of runs. */
@ApiStatus.Internal
public final class JobsRoutes {
    private static final Logger LOG = LoggerFactory.getLogger(JobsRoutes.class);
    private static final int USUAL_RATE = 500;

    /** A list of skipped runs that is still empty after so many pages of its job ends with a cursor. */
    private static final int MOST_PAGES = 50;

    private final ApiContext context;
    private final Supplier<@Nullable JobWorker> worker;

    enum JobState {
        SELECTING,
        RUNNING,
        COMPLETED,
        STOPPED
    }

    @Schema(name = "RunJob")
    record View(
            String id,

            @Schema("One of retry, newest, cancel, undo, wake and purge")
            String operation,

            RunSelection selection,
            RunJob.@Nullable Purge purge,
            @Schema("The most runs a second") int rate,
            JobState state,
            long selected,

            @Schema("The runs that have had the operation, whatever their outcome")
            long done,

            long skipped,
            @Nullable String by,
            Instant startedAt,
            @Nullable Instant endedAt,
            @Schema("Why it has stopped") @Nullable String reason) {}

    @Schema(name = "RunJobs")
    record Views(List<View> items, @Nullable String cursor) {}

    record SkippedRun(
            @Schema("The id of a run, or of an entity in a purge")
            String run,

            String reason) {}

    @Schema(name = "SkippedRuns")
    record Skipped(List<SkippedRun> items, @Nullable String cursor) {}

    public JobsRoutes(ApiContext context, Supplier<@Nullable JobWorker> worker) {
        this.context = context;
        this.worker = worker;
    }

    public List<Route> routes() {
        return Stream.of(own(), new PurgeRoutes(context, this).routes(), new RetentionRoutes(context, this).routes())
                .flatMap(List::stream)
                .toList();
    }

    private List<Route> own() {
        var start = new Route.Doc(
                "Starts an operation on all selected runs",
                List.of(SelectionParameters.and("jobs:operation", "jobs:rate", "retry:effects", "Idempotency-Key")),
                null,
                202,
                View.class);
        var stop = new Route.Doc("Stops a job", List.of(), null, 200, View.class);
        return List.of(
                Route.of("POST", "/jobs", start, this::start).needs(RequiredAccess.OPERATE_SOME_BUSINESS),
                Route.get("/jobs", "The last jobs, newest first", Views.class, this::list)
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get(
                                "/jobs/preview",
                                "The runs that a job would take",
                                RunCauses.class,
                                this::preview,
                                SelectionParameters.and("jobs:operation", "cursor"))
                        .needs(RequiredAccess.OPERATE_SOME_BUSINESS),
                Route.get(
                                "/jobs/{id}",
                                "The progress of a job",
                                View.class,
                                call -> Reply.json(200, view(call, visible(call))))
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get(
                                "/jobs/{id}/skipped",
                                "The runs that a job has left alone",
                                Skipped.class,
                                this::skipped,
                                "cursor")
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.of("POST", "/jobs/{id}/stop", stop, this::stop).needs(RequiredAccess.OPERATE_SOME_BUSINESS));
    }

    JobWorker worker() {
        if (worker.get() instanceof JobWorker started) {
            return started;
        }
        throw new KontorException(Code.NODE_UNAVAILABLE, "this node does not run jobs yet; try again in a moment");
    }

    private RunJob.Request request(Call call) {
        var query = call.query();
        // An unset variable of a script must not widen the selection.
        for (var parameter : SelectionParameters.and()) {
            refuseEmpty(query, parameter.substring(parameter.indexOf(':') + 1));
        }
        var selection = SelectionParameters.read(query, context.model());
        require(call, Permission.Operation.OPERATE, selection);
        if (selection.subject() != null) {
            require(call, Permission.Operation.READ, selection);
        }
        var operation = query.choice("operation", Operation.class);
        if (operation == null || selection.equals(RunSelection.ALL)) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "a job needs an operation and at least one condition, as in ?operation=retry&rule=Shop.fulfil&state=failed");
        }
        if (selection.state() instanceof RunState state && !RunLifecycle.mayAllow(state, operation)) {
            throw new KontorException(
                    Code.WRONG_RUN_STATE,
                    "the operation '" + query.text("operation") + "' does not apply to runs that are " + state.word()
                            + "; select another state");
        }
        return new RunJob.Request(
                operation, withKnownRule(selection), rate(call), call.by(), null, RunsRoutes.effects(call, operation));
    }

    static void refuseEmpty(QueryString query, String name) {
        if (query.text(name) == null && query.flag(name)) {
            throw new KontorException(
                    Code.INVALID_PARAMETER, "the parameter '" + name + "' is empty; give it a value, or leave it out");
        }
    }

    static int rate(Call call) {
        refuseEmpty(call.query(), "rate");
        return call.query().number("rate", 1) instanceof Long rate
                ? Math.clamp(rate, 1, Integer.MAX_VALUE)
                : USUAL_RATE;
    }

    private RunSelection withKnownRule(RunSelection selection) {
        var name = selection.rule();
        if (name != null
                && context.model().rule(name) == null
                && Futures.await(context.store().runs(selection.state(), name, 1, null))
                        .items()
                        .isEmpty()) {
            throw new KontorException(
                    Code.NOT_FOUND,
                    "there is no rule '" + name
                            + "', and no such run of an earlier one; GET /rules lists the full names");
        }
        return selection;
    }

    private boolean may(Call call, Permission.Operation operation, RunSelection selection) {
        return new RoleFilter(context, call).may(operation, selection.rule());
    }

    private void require(Call call, Permission.Operation operation, RunSelection selection) {
        new RoleFilter(context, call).require(operation, selection.rule());
    }

    private Reply preview(Call call) {
        var request = request(call);
        var selection = request.selection();
        var branches = new RunBranches(context);
        var causes = RunCauses.of(
                context,
                call,
                (limit, cursor) -> selection.candidates(context.store(), limit, cursor),
                run -> selection.isFor(request.operation(), run) && branches.isAbout(run, selection.subject()));
        return Reply.json(200, causes);
    }

    // Ignoring a condition, a rate or a "dryRun" there could not be undone.
    static void requireNoBody(ApiContext context, Call call) {
        if (!new String(call.body(context.maxBodyBytes()), StandardCharsets.UTF_8).matches("[\\s{}]*")) {
            throw new KontorException(
                    Code.INVALID_PARAMETER,
                    "this request takes no body; give its parameters in the query. The dry run of a job is GET /jobs/preview or GET /purge/{name}");
        }
    }

    private Reply start(Call call) {
        var request = request(call);
        requireNoBody(context, call);
        return start(call, request);
    }

    Reply start(Call call, RunJob.Request request) {
        var job = worker().add(context.ids().forEntity(call.source("jobs"), call.idempotencyKey()), request);
        LOG.info("{} has started job {}", caller(call), job.id());
        return Reply.json(202, view(call, job));
    }

    private Reply stop(Call call) {
        var job = visible(call);
        require(call, Permission.Operation.OPERATE, job.request().selection());
        var stopped = worker().book()
                .change(job.id(), stored -> stored.ended(context.clock().instant(), caller(call) + " has stopped it"));
        return Reply.json(200, view(call, stopped));
    }

    static String caller(Call call) {
        return Objects.requireNonNullElse(call.by(), "a caller");
    }

    private boolean sees(Call call, RunJob job) {
        return Stream.of(Permission.Operation.READ, Permission.Operation.OPERATE)
                .anyMatch(operation -> may(call, operation, job.request().selection()));
    }

    private RunJob visible(Call call) {
        var job = worker().book().require(call.variable("id"));
        if (!sees(call, job)) {
            require(call, Permission.Operation.READ, job.request().selection());
        }
        return job;
    }

    private Reply list(Call call) {
        var jobs = worker().book().store().jobs().stream().filter(job -> sees(call, job));
        return Reply.json(200, new Views(jobs.map(job -> view(call, job)).toList(), null));
    }

    private Reply skipped(Call call) {
        var job = visible(call);
        var at = job.position();
        var cursor = call.query().number("cursor", 1);
        int page = cursor == null ? at.pages() : Math.clamp(cursor, 0, at.pages());
        int last = at.skipped() == 0 ? Integer.MAX_VALUE : Math.max(1, at.page());
        var items = new ArrayList<SkippedRun>();
        for (int read = 0; page >= last && items.isEmpty() && read < MOST_PAGES; read++, page--) {
            for (var item : worker().book().store().page(job.id(), page)) {
                if (item.skipped() instanceof String reason) {
                    items.add(new SkippedRun(item.run(), reason));
                }
            }
        }
        return Reply.json(200, new Skipped(items, page >= last ? Integer.toString(page) : null));
    }

    private View view(Call call, RunJob job) {
        var request = job.request();
        var selection = request.selection();
        var at = job.position();
        var end = job.ending();
        var underWay = at.selecting() ? JobState.SELECTING : JobState.RUNNING;
        return new View(
                job.id(),
                request.purge() == null ? Json.wireName(request.operation()) : "purge",
                may(call, Permission.Operation.READ, selection) ? selection : selection.withSubjectHidden(),
                may(call, Permission.Operation.READ, selection) ? request.purge() : null,
                request.rate(),
                end == null ? underWay : end.reason() == null ? JobState.COMPLETED : JobState.STOPPED,
                at.selected(),
                at.done(),
                at.skipped(),
                request.by(),
                job.startedAt(),
                end == null ? null : end.at(),
                end == null ? null : end.reason());
    }
}
