package kontor.ingress.routes.operations;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import kontor.ingress.bodies.Omitted;
import kontor.ingress.bodies.Schema;
import kontor.ingress.routes.RoleFilter;
import kontor.kernel.flow.FlowControl;
import kontor.kernel.flow.FlowFigures;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.Hold;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import org.jspecify.annotations.Nullable;

/** The views of flow control. */
final class FlowViews {
    record Gate(
            String option,
            String limit,
            boolean byKey,
            @Nullable String shared,
            long queued,
            long permitsInUse,
            List<FlowFigures.KeyCount> longest) {}

    @Schema("The gate of flow control that the run waits at")
    record QueuedAt(String option, @Nullable String key) {
        QueuedAt withoutKey() {
            return new QueuedAt(option, null);
        }
    }

    @Schema(name = "Hold", value = "Why a run that is ready does not execute")
    record HoldView(
            Hold.Reason reason,
            String description,

            @Schema("The run that has the turn or a permit which this one needs") @Omitted @Nullable
            String behind,

            @Schema("The job that is about to cancel the run") @Omitted @Nullable
            String job) {
        static HoldView of(Hold hold, Predicate<String> isVisible) {
            var behind = hold.behind() != null && isVisible.test(hold.behind()) ? hold.behind() : null;
            return new HoldView(hold.reason(), hold.reason().description(), behind, hold.job());
        }
    }

    private FlowViews() {}

    /** A rule's gates in the order in which a run passes them, each with its queue. */
    static List<Gate> gates(Model model, RuleModel rule, FlowFigures figures, RoleFilter filter) {
        var gates = new ArrayList<Gate>();
        var flow = rule.flow();
        var turn = figures.queue(GateId.scopeOfTurn(model, rule), GateId.TURN);
        if (turn.queued() > 0
                || flow.collect() != null
                || (flow.hasGates() && !rule.options().parallel())) {
            gates.add(gate(
                    option(flow),
                    turnLimit(rule),
                    flow.turnKey() != null,
                    flow.openRuns().turnGroup(),
                    turn,
                    filter.seesKeys(rule, false)));
        }
        for (var limit : flow.limits()) {
            var period = limit.period();
            gates.add(gate(
                    period == null ? "concurrency" : "throttle",
                    limit.permits() + (period == null ? " at a time" : " in " + text(period)),
                    limit.key() != null,
                    flow.group(),
                    figures.queue(GateId.scopeOfLimits(model, rule), limit.name()),
                    filter.seesKeys(rule, flow.group() != null)));
        }
        return gates;
    }

    /** The gate at which a run waits. */
    static QueuedAt queuedAt(Model model, String rule, GateId gate) {
        var known = model.rule(rule);
        var option = gate.isTurn()
                ? option(known == null ? FlowControl.NONE : known.flow())
                : gate.name().split("-", 2)[0];
        return new QueuedAt(option, gate.key().isEmpty() ? null : gate.key());
    }

    private static Gate gate(
            String option,
            String limit,
            boolean byKey,
            @Nullable String group,
            FlowFigures.Queue queue,
            boolean withKeys) {
        return new Gate(
                option,
                limit,
                byKey,
                group,
                queue.queued(),
                queue.permitsInUse(),
                withKeys ? queue.longest() : List.of());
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
