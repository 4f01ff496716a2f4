package kontor.node;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Model;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import org.jspecify.annotations.Nullable;

/**
 * Rules that a node does not run yet: whether they fit together, and what they mean for the runs that it has. So an edit can
 * be refused while the node goes on with the rules before.
 *
 * @deprecated {@link KontorNode#deploy} and {@link kontor.kernel.release.ChangeCheck} tell what becomes of each run
 */
@Deprecated
public final class RulesCheck {
    private static final int MOST_RUNS = 100;

    private final Model model;

    private RulesCheck(Model model) {
        this.model = model;
    }

    /**
     * A rule that has other code than when its runs began, or none.
     *
     * @param rule its name
     * @param runs the first of its runs that are not ended
     * @param code the fingerprint of its code now, null when no business has it any more
     */
    public record Changed(
            String rule, List<String> runs, @Nullable String code) {}

    /** Checks businesses as a start does. Refused with KON-1033 or KON-11xx. */
    public static RulesCheck of(Businesses businesses) {
        return new RulesCheck(businesses.code().model());
    }

    /** The rules that have changed under runs of this node which are not ended. */
    public List<Changed> changedUnder(KontorNode node) {
        if (node.config().cassandra() != null) {
            return List.of();
        }
        var open = node.store().openRuns().toCompletableFuture().join();
        var changed = new ArrayList<Changed>();
        for (var rule : open.keySet().stream().sorted().toList()) {
            var now = model.rule(rule);
            var runs = runs(node, null, rule).stream()
                    .filter(run -> !run.state().ended())
                    .filter(run -> now == null || !run.fingerprint().equals(now.fingerprint()))
                    .map(RunRecord::id)
                    .toList();
            if (!runs.isEmpty()) {
                changed.add(new Changed(rule, runs, now == null ? null : now.fingerprint()));
            }
        }
        return List.copyOf(changed);
    }

    /** The newest runs of a node that stopped because their rule's code has changed (KON-5102, KON-5103). */
    public static List<RunRecord> stoppedByChange(KontorNode node) {
        if (node.config().cassandra() != null) {
            return List.of();
        }
        return runs(node, RunState.FAILED, null).stream()
                .filter(run -> run.error() != null && isChange(run.error().code()))
                .toList();
    }

    private static boolean isChange(String code) {
        return code.equals("KON-5102") || code.equals("KON-5103");
    }

    private static List<RunRecord> runs(KontorNode node, @Nullable RunState state, @Nullable String rule) {
        return node.store()
                .runs(state, rule, MOST_RUNS, null)
                .toCompletableFuture()
                .join()
                .items();
    }
}
