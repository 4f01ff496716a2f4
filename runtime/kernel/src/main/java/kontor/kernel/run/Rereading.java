package kontor.kernel.run;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;

/**
 * Selects the reads that a manual retry of an ended run repeats: all those after its last effect. Earlier reads led to
 * that effect, and stay. Steps cannot be deleted, so each is replaced by a step that a replay ignores.
 */
public final class Rereading {
    /** The kind of a step whose answer does not count any more. */
    static final String FORGOTTEN = "forgotten";

    private static final Set<String> READS = Set.of(
            "get",
            "find",
            "createdAt",
            "row",
            "list",
            "search",
            "count",
            "sum",
            "min",
            "max",
            "countBy",
            "sumBy",
            "minBy",
            "maxBy");
    // A refusal had no effect. A command's refusal stays, because its message was sent under the step's id.
    private static final Set<String> REFUSABLE = Set.of("create", "update", "upsert", "delete", "call");

    private Rereading() {}

    /** Returns the replacements of the steps that are to be repeated. */
    public static List<StepRecord> forget(List<StepRecord> steps, Instant now) {
        var forgotten = new ArrayList<StepRecord>();
        for (var step : steps.reversed()) {
            if (!step.kind().equals(FORGOTTEN)) {
                if (!isWithoutEffect(step)) {
                    break;
                }
                forgotten.add(forgotten(step, now));
            }
        }
        return forgotten.reversed();
    }

    private static boolean isWithoutEffect(StepRecord step) {
        return READS.contains(step.kind()) || REFUSABLE.contains(step.kind()) && step.outcome() instanceof Refused;
    }

    private static StepRecord forgotten(StepRecord step, Instant now) {
        return new StepRecord(
                step.index(),
                FORGOTTEN,
                step.kind() + " " + step.target(),
                "",
                Json.object(),
                new Done(Json.of(null)),
                step.startedAt(),
                now,
                step.attempts());
    }
}
