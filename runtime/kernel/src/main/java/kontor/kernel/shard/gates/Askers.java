package kontor.kernel.shard.gates;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.Pass;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.RunHost;
import org.jspecify.annotations.Nullable;

/**
 * The runs that have given up their permits while they wait for the answer to a command. Each keeps its turn for as
 * long as it would have waited in memory. That time is not stored: it begins again after a crash.
 */
public final class Askers {
    private final SequencedMap<String, Instant> turnsUntil = new LinkedHashMap<>();

    /** Whether a run of this rule may wait for a permit that only the end of another run frees. */
    static boolean needsPermits(RuleModel rule) {
        return rule.flow().limits().stream().anyMatch(limit -> limit.period() == null);
    }

    /** Whether a run holds a permit that the run of some command needs. No other permit can be part of a deadlock. */
    static boolean isInTheWay(Pass pass, Model model) {
        var scopes = pass.route().stream()
                .filter(stage -> !stage.gate().isTurn())
                .map(stage -> stage.gate().scope())
                .toList();
        return model.rules().stream()
                .anyMatch(rule ->
                        rule.answers() && needsPermits(rule) && scopes.contains(GateId.scopeOfLimits(model, rule)));
    }

    void add(String run, Instant now) {
        turnsUntil.putLast(run, now.plus(RunHost.PATIENCE));
    }

    void remove(String run) {
        turnsUntil.remove(run);
    }

    boolean keepsTurn(String run) {
        return turnsUntil.containsKey(run);
    }

    @Nullable
    Instant nextDue() {
        return turnsUntil.isEmpty() ? null : turnsUntil.firstEntry().getValue();
    }

    /** Removes and returns the runs whose time is over. */
    List<String> takeDue(Instant now) {
        var due = new ArrayList<String>();
        for (var at = nextDue(); at != null && !at.isAfter(now); at = nextDue()) {
            due.add(turnsUntil.pollFirstEntry().getKey());
        }
        return due;
    }
}
