package kontor.ingress;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.model.Nearest;
import kontor.kernel.model.RuleModel.Listens;
import kontor.kernel.port.Gateway.ScheduleView;
import kontor.kernel.port.Store.ScheduleRow;
import kontor.sdk.KontorException;

/** {@code /schedules}: every rule that runs by the clock. */
final class SchedulesRoutes {
    /** How many of its next ticks a schedule shows. */
    private static final int UPCOMING = 5;

    private final Node node;
    private final Answers answers;

    SchedulesRoutes(Node node, Answers answers) {
        this.node = node;
        this.answers = answers;
    }

    List<Route> routes() {
        return List.of(
                Route.get(
                                "/schedules",
                                "Every schedule: its next tick, its last ticks and their runs",
                                "Schedules",
                                this::list)
                        .needs(Need.SEE_SOME_BUSINESS),
                Route.get(
                                "/schedules/{rule}",
                                "One schedule",
                                "Schedule",
                                call -> Reply.json(200, view(known(call), rows())))
                        .needs(Need.SEE_SOME_BUSINESS),
                operation("run", "Runs a schedule's rule now", 202, "Accepted", this::run),
                operation("pause", "Pauses a schedule", 200, "Schedule", call -> pause(call, true)),
                operation("resume", "Resumes a schedule", 200, "Schedule", call -> pause(call, false)));
    }

    private Route operation(String word, String summary, int status, String answer, Route.Handler handler) {
        return Route.of(
                        "POST",
                        "/schedules/{rule}/" + word,
                        new Route.About(summary, List.of("Idempotency-Key"), null, status, answer),
                        call -> {
                            new RoleFilter(node, call).requireOperating(call.variable("rule"));
                            return answers.once(call, handler);
                        })
                .needs(Need.OPERATE_SOME_BUSINESS);
    }

    private Reply list(Call call) {
        var rows = rows();
        var filter = new RoleFilter(node, call);
        var schedules = Stages.join(node.gateway().schedules()).stream()
                .filter(one -> filter.seesRule(one.rule()))
                .toList();
        return Reply.json(200, Views.list(schedules, null, one -> view(one, rows)));
    }

    private Map<String, ScheduleRow> rows() {
        var rows = new HashMap<String, ScheduleRow>();
        Stages.join(node.store().schedules()).forEach(row -> rows.put(row.rule(), row));
        return rows;
    }

    private ObjectNode view(ScheduleView schedule, Map<String, ScheduleRow> rows) {
        var row = rows.get(node.model().firstNameOf(schedule.rule()));
        var view = Views.schedule(schedule, row == null ? List.of() : row.ticks());
        var upcoming = view.put("skipped", row == null ? 0 : row.skipped()).putArray("upcoming");
        var rule = node.model().rule(schedule.rule());
        var next = schedule.next();
        if (next != null && rule != null && rule.listens() instanceof Listens.Ticks ticks) {
            upcoming.add(Views.time(next));
            ticks.cron().following(next, UPCOMING - 1).forEach(tick -> upcoming.add(Views.time(tick)));
        }
        return view;
    }

    private Reply run(Call call) {
        var rule = known(call).rule();
        return Reply.json(202, Views.accepted(Stages.join(node.gateway().tickNow(rule, call.by()))));
    }

    private Reply pause(Call call, boolean paused) {
        var rule = known(call).rule();
        Stages.join(node.gateway().pause(rule, paused, call.by()));
        return Reply.json(200, view(known(call), rows()));
    }

    private ScheduleView known(Call call) {
        var rule = call.variable("rule");
        new RoleFilter(node, call).requireRule(rule);
        var schedules = Stages.join(node.gateway().schedules());
        return schedules.stream()
                .filter(one -> node.model().lineage().part(rule).names().contains(one.rule()))
                .findFirst()
                .orElseThrow(() -> new KontorException(
                        "KON-1404",
                        "there is no schedule '" + rule + "'; "
                                + Nearest.hint(
                                        rule,
                                        schedules.stream()
                                                .map(ScheduleView::rule)
                                                .toList(),
                                        "GET /schedules lists them")));
    }
}
