package kontor.ingress.routes.operations;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import kontor.ingress.bodies.Bodies;
import kontor.ingress.bodies.MessageBodies.Accepted;
import kontor.ingress.bodies.OperationView;
import kontor.ingress.bodies.Schema;
import kontor.ingress.http.Call;
import kontor.ingress.http.Reply;
import kontor.ingress.http.RequiredAccess;
import kontor.ingress.http.Route;
import kontor.ingress.routes.ApiContext;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Gateway.ScheduleView;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.kernel.run.RunState;
import kontor.kernel.text.TimeText;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** {@code /schedules}: lists the scheduled rules, and runs, pauses or resumes them. */
public final class SchedulesRoutes {
    /** The number of upcoming ticks that a schedule shows. */
    private static final int UPCOMING = 5;

    private final ApiContext context;
    private final IdempotentReplies replies;

    @Schema(name = "Schedule")
    record Schedule(
            String rule,
            String cron,
            String zone,
            @Nullable String next,
            boolean paused,
            List<OperationView> operations,
            List<Tick> ticks,

            @Schema("Ticks that passed while a run was in progress")
            long skipped,

            @Schema("The next five ticks") List<String> upcoming) {
        static Schedule of(ScheduleView schedule, List<Store.Tick> ticks, long skipped, List<Instant> upcoming) {
            return new Schedule(
                    schedule.rule(),
                    schedule.cron(),
                    schedule.zone(),
                    Bodies.time(schedule.next()),
                    schedule.paused(),
                    schedule.changes().stream()
                            .map(one -> OperationView.of(one.paused() ? "pause" : "resume", one.by(), one.at()))
                            .toList(),
                    ticks.stream()
                            .filter(tick -> tick.run() != null)
                            .map(tick -> new Tick(TimeText.of(tick.tick()), tick.run(), tick.state()))
                            .toList(),
                    skipped,
                    upcoming.stream().map(TimeText::of).toList());
        }
    }

    record Tick(String tick, @Nullable String run, @Nullable RunState state) {}

    @Schema(name = "Schedules", required = true)
    record Schedules(List<Schedule> items, @Nullable String cursor) {}

    public SchedulesRoutes(ApiContext context, IdempotentReplies replies) {
        this.context = context;
        this.replies = replies;
    }

    public List<Route> routes() {
        return List.of(
                Route.get(
                                "/schedules",
                                "Every schedule: its next tick, its last ticks and their runs",
                                Schedules.class,
                                this::list)
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                Route.get(
                                "/schedules/{rule}",
                                "One schedule",
                                Schedule.class,
                                call -> Reply.json(200, view(requireSchedule(call), rows())))
                        .needs(RequiredAccess.SEE_SOME_BUSINESS),
                operation(
                        "run",
                        "Runs a schedule's rule now, or for one of its past times",
                        202,
                        Accepted.class,
                        this::run,
                        "tick:at",
                        "tick:repeat"),
                operation("pause", "Pauses a schedule", 200, Schedule.class, call -> pause(call, true)),
                operation("resume", "Resumes a schedule", 200, Schedule.class, call -> pause(call, false)));
    }

    private Route operation(
            String word, String summary, int status, Class<?> response, Route.Handler handler, String... parameters) {
        return Route.of(
                        "POST",
                        "/schedules/{rule}/" + word,
                        new Route.Doc(
                                summary,
                                Stream.concat(Stream.of(parameters), Stream.of("Idempotency-Key"))
                                        .toList(),
                                null,
                                status,
                                response),
                        call -> {
                            new RoleFilter(context, call).requireOperating(call.variable("rule"));
                            return replies.once(call, handler);
                        })
                .needs(RequiredAccess.OPERATE_SOME_BUSINESS);
    }

    private Reply list(Call call) {
        var rows = rows();
        var filter = new RoleFilter(context, call);
        var schedules = Futures.await(context.gateway().schedules()).stream()
                .filter(one -> filter.seesRule(one.rule()))
                .map(one -> view(one, rows))
                .toList();
        return Reply.json(200, new Schedules(schedules, null));
    }

    private Map<String, ScheduleRow> rows() {
        var rows = new HashMap<String, ScheduleRow>();
        Futures.await(context.store().schedules()).forEach(row -> rows.put(row.rule(), row));
        return rows;
    }

    private Schedule view(ScheduleView schedule, Map<String, ScheduleRow> rows) {
        var row = rows.get(context.model().firstNameOf(schedule.rule()));
        var upcoming = new ArrayList<Instant>();
        var rule = context.model().rule(schedule.rule());
        var next = schedule.next();
        if (next != null && rule != null && rule.listens() instanceof Listens.Ticks ticks) {
            upcoming.add(next);
            upcoming.addAll(ticks.cron().following(next, UPCOMING - 1));
        }
        return Schedule.of(schedule, row == null ? List.of() : row.ticks(), row == null ? 0 : row.skipped(), upcoming);
    }

    private Reply run(Call call) {
        var rule = requireSchedule(call).rule();
        var at = call.query().instant("at");

        var gateway = context.gateway();
        return Reply.json(
                202,
                Accepted.of(Futures.await(
                        at == null
                                ? gateway.tickNow(rule, call.by())
                                : gateway.backfill(rule, at, call.query().flag("repeat"), call.by()))));
    }

    private Reply pause(Call call, boolean paused) {
        var rule = requireSchedule(call).rule();
        Futures.await(context.gateway().pause(rule, paused, call.by()));
        return Reply.json(200, view(requireSchedule(call), rows()));
    }

    private ScheduleView requireSchedule(Call call) {
        var rule = call.variable("rule");
        new RoleFilter(context, call).requireRule(rule);
        var schedules = Futures.await(context.gateway().schedules());
        return schedules.stream()
                .filter(one -> context.model().lineage().part(rule).names().contains(one.rule()))
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        Code.NOT_FOUND,
                        "there is no schedule '" + rule + "'; "
                                + Nearest.hint(
                                        rule,
                                        schedules.stream()
                                                .map(ScheduleView::rule)
                                                .toList(),
                                        "GET /schedules lists them")));
    }
}
