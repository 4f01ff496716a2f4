package kontor.kernel.run;

import java.time.Instant;
import kontor.kernel.Limits;
import kontor.kernel.message.Cause;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.sdk.words.FailedRun;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The messages for {@code onFailure}. Each begins deep in its chain and in a name of its own, and both pass to all that it causes until the chain
 * waits. A failure among that is not reported, so no report leads straight to another.
 */
@ApiStatus.Internal
public final class FailureReports {
    private static final String BY = "failed run";
    private static final int DEPTH = Limits.CHAIN / 2;

    private FailureReports() {}

    /** Whether a report has caused a message, without a wait in between. */
    public static boolean follows(Message message) {
        return message.depth() >= DEPTH
                && message.cause() != null
                && BY.equals(message.cause().by());
    }

    /** Whether a rule is told of the failure in a message. That of another type passes. */
    public static boolean concerns(RuleModel rule, Message message) {
        return !message.type().equals(FailedRun.TYPE)
                || message.data().path("business").asText().equals(rule.business());
    }

    /** Returns the report of a run that has just failed; null if none is due. A row or a branch fails its parent instead. */
    public static @Nullable Message of(Model model, RunRecord run, Message own, int step, Instant now) {
        if (run.row() != null
                || run.error() == null
                || follows(own)
                || own.type().equals(FailedRun.TYPE)
                || !(model.ruleOf(run) instanceof RuleModel rule)) {
            return null;
        }
        var data = Json.of(new FailedRun(
                run.id(),
                rule.business(),
                rule.name(),
                run.type(),
                run.subject(),
                run.error().code()));
        // It fails again only after a further operation.
        var id = run.id() + ".failed." + run.operations().size();
        var report = Message.of(id, Message.RUNS, FailedRun.TYPE, run.id(), now, data, Ids.hash(id))
                .causedBy(Cause.ofStep(own, run.id(), run.rule(), step).madeBy(BY))
                .atDepth(DEPTH);
        return model.rulesFor(FailedRun.TYPE).stream()
                        .anyMatch(one -> one.listens() instanceof RuleModel.Listens.To && concerns(one, report))
                ? report
                : null;
    }
}
