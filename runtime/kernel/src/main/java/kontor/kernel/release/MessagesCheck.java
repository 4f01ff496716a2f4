package kontor.kernel.release;

import java.util.LinkedHashMap;
import java.util.Map;
import kontor.kernel.message.Message;
import kontor.kernel.message.PendingMessages;
import kontor.kernel.model.Model;
import kontor.kernel.run.OpenRun;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepKind;
import org.jspecify.annotations.Nullable;

/** Counts the delayed and queued messages that do not fit a release, or have no rule in it. */
final class MessagesCheck {
    /** A text that became an enum has a problem for each value. */
    private static final int MAX_PROBLEMS = 200;

    private final Model model;
    private final Map<Finding, Long> counts = new LinkedHashMap<>();

    private record Finding(String type, @Nullable String field, String state, String problem) {}

    MessagesCheck(Model model) {
        this.model = model;
    }

    void countDelayed(Message message) {
        count(message, "delayed", PendingMessages.hasLostRule(model, PendingMessages.due(model, message)));
    }

    /** Counts the message of a run that waits at a limit, a debounce or a batch, and has not begun. */
    void countIfQueued(OpenRun open) {
        var run = open.run();
        if (run.state() == RunState.WAITING
                && run.row() == null
                && !run.source().equals(Message.SCHEDULES)
                && !Manifest.isBuiltIn(run.rule())
                && open.steps().stream().allMatch(StepKind.BATCH::is)) {
            var rule = model.rule(run.rule());
            count(
                    open.message(),
                    "queued",
                    rule == null || !model.rulesFor(run.type()).contains(rule));
        }
    }

    private void count(Message message, String state, boolean hasLostRule) {
        var verb = model.verb(message.type());
        var type = verb == null ? message.type() : verb.name();
        if (hasLostRule) {
            add(new Finding(
                    type,
                    null,
                    state,
                    (verb == null ? "the verb" : "its rule") + " is gone: keep it; if it was renamed, say @Was"));
        } else {
            PendingMessages.misfits(model, message).stream()
                    .distinct()
                    .forEach(misfit -> add(new Finding(type, misfit.path(), state, misfit.problem())));
        }
    }

    private void add(Finding finding) {
        if (counts.size() < MAX_PROBLEMS || counts.containsKey(finding)) {
            counts.merge(finding, 1L, Long::sum);
        }
    }

    void addTo(ChangeReport report) {
        counts.forEach((one, count) -> report.messages()
                .add(new ChangeReport.Messages(one.type(), one.field(), one.state(), one.problem(), count)));
    }
}
