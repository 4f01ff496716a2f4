package kontor.ingress.routes.operations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Locale;
import kontor.kernel.flow.FlowControl;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.flow.GateId;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import org.jspecify.annotations.Nullable;

/** The JSON views of flow control. */
final class FlowViews {
    private FlowViews() {}

    /** A rule's gates in the order in which a run passes them, each with its queue. */
    static ArrayNode gates(Model model, RuleModel rule, FlowFigures figures) {
        var gates = Json.list();
        var flow = rule.flow();
        var turn = figures.queue(model.firstNameOf(rule.name()), GateId.TURN);
        if (turn.queued() > 0
                || flow.collect() != null
                || (flow.hasGates() && !rule.options().parallel())) {
            gates.add(gate(option(flow), turnLimit(rule), flow.turnKey() != null, null, turn));
        }
        for (var limit : flow.limits()) {
            var period = limit.period();
            gates.add(gate(
                    period == null ? "concurrency" : "throttle",
                    limit.permits() + (period == null ? " at a time" : " in " + text(period)),
                    limit.key() != null,
                    flow.group(),
                    figures.queue(GateId.scopeOfLimits(model, rule), limit.name())));
        }
        return gates;
    }

    /** The gate at which a run waits. */
    static ObjectNode queuedAt(Model model, String rule, GateId gate) {
        var known = model.rule(rule);
        var option = gate.isTurn()
                ? option(known == null ? FlowControl.NONE : known.flow())
                : gate.name().split("-", 2)[0];
        return Json.object().put("option", option).put("key", gate.key().isEmpty() ? null : gate.key());
    }

    private static ObjectNode gate(
            String option, String limit, boolean byKey, @Nullable String group, FlowFigures.Queue queue) {
        return Json.object()
                .put("option", option)
                .put("limit", limit)
                .put("byKey", byKey)
                .put("shared", group)
                .put("queued", queue.queued())
                .put("permitsInUse", queue.permitsInUse())
                .set("longest", Json.of(queue.longest()));
    }

    private static String option(FlowControl flow) {
        return switch (flow.collect()) {
            case FlowControl.Debounce _ -> "debounce";
            case FlowControl.Batch _ -> "batch";
            case null -> flow.exclusive() ? "exclusive" : "turn";
        };
    }

    private static String turnLimit(RuleModel rule) {
        return switch (rule.flow().collect()) {
            case FlowControl.Debounce(var quiet, var atMost) ->
                "after a pause of " + text(quiet) + (atMost == null ? "" : ", or after " + text(atMost));
            case FlowControl.Batch(int size, var atMost) -> size + " messages, or after " + text(atMost);
            case null -> rule.flow().turnKey() == null ? "1 for each subject" : "1 at a time";
        };
    }

    /** Formats a duration like {@code 1h30m}. */
    private static String text(Duration duration) {
        return duration.toString().substring("PT".length()).toLowerCase(Locale.ROOT);
    }
}
