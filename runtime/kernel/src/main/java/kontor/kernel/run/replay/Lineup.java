package kontor.kernel.run.replay;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import kontor.kernel.message.Wire;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/**
 * The request of a {@linkplain StepKind#BATCH batch step}. A batch that loses a message is lined up again: a further
 * batch step follows the run's last step, and the body starts again behind it.
 *
 * @param again whether this step has replaced an earlier line-up of its run
 * @param cutOff whether the attempt before it was interrupted, so that a write may have no record
 * @param repeats whether an operator has allowed effects that may have happened before
 * @param after the cancelled runs that executed the batch before this one, oldest first
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
public record Lineup(boolean again, boolean cutOff, boolean repeats, List<String> after) {
    static final Lineup FIRST = new Lineup(false, false, false, List.of());

    public static Lineup of(@Nullable StepRecord step) {
        if (step == null || !StepKind.BATCH.is(step)) {
            return FIRST;
        }
        var request = step.request();
        return new Lineup(
                request.path("again").asBoolean(),
                request.path("cutOff").asBoolean(),
                request.path("repeats").asBoolean(),
                request.path("after").valueStream().map(JsonNode::asText).toList());
    }

    /** Whether a write may have no record, and no operator has allowed it to be repeated. Each later line-up inherits that. */
    public boolean needsConsent() {
        return cutOff && !repeats;
    }

    /** Returns the line-up that replaces this one. */
    public Lineup next(boolean interrupted) {
        return new Lineup(true, interrupted || needsConsent(), false, after);
    }

    public Lineup repeating() {
        return new Lineup(again, cutOff, true, after);
    }

    /** Returns a batch step with this request. */
    public StepRecord in(StepRecord step) {
        var request = Wire.tree(this);
        return new StepRecord(
                step.index(),
                step.kind(),
                step.target(),
                StepKind.BATCH.hash(step.target(), request),
                request,
                step.outcome(),
                step.startedAt(),
                step.endedAt(),
                step.attempts());
    }

    /** Returns the steps from the last line-up on; all steps of a run that is no batch. */
    public static List<StepRecord> current(List<StepRecord> steps) {
        for (int i = steps.size() - 1; i > 0; i--) {
            if (StepKind.BATCH.is(steps.get(i))) {
                return steps.subList(i, steps.size());
            }
        }
        return steps;
    }
}
