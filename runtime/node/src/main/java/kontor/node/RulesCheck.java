package kontor.node;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Model;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * Checks rules that a node does not run yet: whether they fit together, and how they affect its open runs. An edit can
 * thus be refused while the node keeps running the previous rules.
 *
 * @deprecated {@link KontorNode#deploy} and {@link kontor.kernel.release.ChangeCheck} report the effect on each run
 */
@Deprecated
public final class RulesCheck {
    private static final int MAX_RUNS = 100;

    private final Model model;

    private RulesCheck(Model model) {
        this.model = model;
    }

    /**
     * A rule that was changed or removed after its runs began.
     *
     * @param rule the rule's name
     * @param runs the first of its open runs
     * @param code the fingerprint of its current code, or null if no business has the rule any more
     */
    public record Changed(
            String rule, List<String> runs, @Nullable String code) {}

    /** Checks businesses as a start does. Refused with KON-1033 or KON-11xx. */
    public static RulesCheck of(Businesses businesses) {
        return new RulesCheck(businesses.code().model());
    }

    /** Returns the changed rules that have open runs on this node. */
    public List<Changed> changedUnder(KontorNode node) {
        if (node.store().shared()) {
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

    /** Returns a node's newest runs that failed because their rule's code changed (KON-5102, KON-5103). */
    public static List<RunRecord> stoppedByChange(KontorNode node) {
        if (node.store().shared()) {
            return List.of();
        }
        return runs(node, RunState.FAILED, null).stream()
                .filter(run -> run.error() != null && isChange(run.error().code()))
                .toList();
    }

    private static boolean isChange(String code) {
        return Code.REPLAY_DIFFERS.is(code) || Code.CHANGED_DURING_STEP.is(code);
    }

    private static List<RunRecord> runs(KontorNode node, @Nullable RunState state, @Nullable String rule) {
        return node.store()
                .runs(state, rule, MAX_RUNS, null)
                .toCompletableFuture()
                .join()
                .items();
    }
}
