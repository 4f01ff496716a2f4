package kontor.node.whatif;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Counts the runs that a report has not followed exactly, by rule and reason, and words them as notes. */
final class Gaps {
    private final Map<String, Gap> gaps = new TreeMap<>();

    private static final class Gap {
        final String rule;
        final String reason;
        final @Nullable String example;
        final Set<String> runs = new HashSet<>();

        Gap(String rule, String reason, @Nullable String example) {
            this.rule = rule;
            this.reason = reason;
            this.example = example;
        }
    }

    /** Counts a run once for each reason, which completes the sentence "3 of its runs ...". */
    void add(String rule, String reason, String run) {
        add(rule, reason, run, null);
    }

    void add(String rule, String reason, String run, @Nullable String example) {
        gaps.computeIfAbsent(rule + " " + reason, _ -> new Gap(rule, reason, example))
                .runs
                .add(run);
    }

    /** Counts a run during which the fence has stopped a call, on any thread. */
    void addStopped(String rule, String run, String call) {
        add(rule, "were running when a call was stopped, so their later effects may be a guess", run, call);
    }

    List<String> notes() {
        return gaps.values().stream()
                .map(gap -> gap.rule + ": " + gap.runs.size() + " of its runs " + gap.reason
                        + (gap.example == null ? "" : "; for example: " + gap.example))
                .toList();
    }
}
