package kontor.kernel.port;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.schedule.ScheduleChange;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * The runs that operators hold back.
 *
 * @param byRule the rules that are or have been paused, by their first names
 * @param cancellations the selections of the jobs that are cancelling runs, by the ids of those jobs
 */
@ApiStatus.Internal
public record RulePauses(
        Map<String, Pause> byRule,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, JsonNode> cancellations) {
    public static final RulePauses NONE = new RulePauses(Map.of(), Map.of());

    public RulePauses {
        cancellations = cancellations == null ? Map.of() : cancellations;
    }

    /**
     * The last pauses and resumptions of a rule, newest first.
     *
     * @param rate how many of the runs that were held may continue in a second; null for any number
     */
    public record Pause(
            List<ScheduleChange> changes, @Nullable Integer rate) {
        public ScheduleChange last() {
            return changes.getFirst();
        }

        /** Returns for how long the pauses that have ended held the rule after an instant. */
        public Duration lengthSince(Instant start) {
            var length = Duration.ZERO;
            for (int i = 0; i + 1 < changes.size(); i++) {
                var end = changes.get(i);
                if (!end.paused() && end.at().isAfter(start)) {
                    length = length.plus(Duration.between(
                            Collections.max(List.of(start, changes.get(i + 1).at())), end.at()));
                }
            }
            return length;
        }
    }

    public @Nullable Pause of(String firstName) {
        return byRule.get(firstName);
    }

    public boolean holds(String firstName) {
        return of(firstName) instanceof Pause pause && pause.last().paused();
    }

    /** Returns the first names of the paused rules, in order. */
    public List<String> paused() {
        return byRule.entrySet().stream()
                .filter(one -> one.getValue().last().paused())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns a copy after a change. Resuming once more only sets the rate. */
    public RulePauses after(String firstName, ScheduleChange change, @Nullable Integer rate) {
        var earlier = byRule.get(firstName) instanceof Pause pause ? pause.changes() : List.<ScheduleChange>of();
        if (earlier.isEmpty() && !change.paused()) {
            return this;
        }
        boolean isRepeated = !earlier.isEmpty() && earlier.getFirst().paused() == change.paused();
        var next = new TreeMap<>(byRule);
        next.put(firstName, new Pause(isRepeated ? earlier : ScheduleChange.before(change, earlier), rate));
        return new RulePauses(next, cancellations);
    }

    /** Returns a copy that holds the runs of a job's selection; with null, one that no longer does. */
    public RulePauses cancelling(String job, @Nullable JsonNode selection) {
        var next = new TreeMap<>(cancellations);
        next.compute(job, (_, _) -> selection);
        return new RulePauses(byRule, next);
    }

    /** Whether it holds any run back. */
    public boolean holdsAny() {
        return !paused().isEmpty() || !cancellations.isEmpty();
    }
}
