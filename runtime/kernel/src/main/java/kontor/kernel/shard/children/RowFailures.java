package kontor.kernel.shard.children;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.message.Outcome.Done;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.run.JointUndo;
import kontor.kernel.run.StepKind;
import kontor.kernel.run.StepRecord;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Derives a run's error from its {@code each} steps: if a row has failed, so has the run. */
public final class RowFailures {
    private RowFailures() {}

    /** Returns the error of a run with these steps; null if no row has failed. */
    public static @Nullable Refused of(List<StepRecord> steps) {
        long all = 0;
        long failed = 0;
        var failures = new ArrayList<JsonNode>();
        for (var step : steps) {
            // Rows that are compensated with their parent have thrown in its code.
            if (StepKind.EACH.is(step)
                    && JointUndo.registration(steps, step.index()) == null
                    && step.outcome() instanceof Done(var result)) {
                failed += result.path("failed").asLong();
                all += result.path("failed").asLong() + result.path("completed").asLong();
                result.path("failures").forEach(failures::add);
            }
        }
        if (failures.isEmpty()) {
            return null;
        }
        var named = failures.stream()
                .filter(one -> !one.path("run").asText().isEmpty())
                .map(RowFailures::name)
                .toList();
        return new Refused(
                Code.ROWS_FAILED,
                failed + " of " + all + " rows did not complete"
                        + (named.isEmpty() ? "" : ": " + String.join(", ", named))
                        + (named.size() < failed ? ", …" : "")
                        + "; retry the runs of these rows, then cancel this one to dismiss it");
    }

    private static String name(JsonNode failure) {
        return "'" + failure.path("row").asText() + "' with "
                + failure.path("code").asText() + " in run "
                + failure.path("run").asText();
    }
}
