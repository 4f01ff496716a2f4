package kontor.kernel.shard.core;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.flow.Hold;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.port.RulePauses;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunSelection;
import kontor.kernel.shard.PausedRules;
import org.jspecify.annotations.Nullable;

/** What operators hold back, as one shard knows it: the node, single rules, the runs of a resumed rule, and those that a job is cancelling. */
public final class Pauses {
    private Model model;
    private boolean ofNode;
    private KnownPauses known = KnownPauses.NONE;
    private @Nullable ResumeRates rates;
    private Map<String, RunSelection> cancellations = Map.of();

    /** The runs that the rate of a resumption has let pass and that have not started yet, with the first names of their rules. */
    private final Map<String, String> pastRate = new HashMap<>();

    /** The runs that have been set aside for a cancellation, with its job. */
    private final Map<String, String> jobsByRun = new HashMap<>();

    Pauses(Model model) {
        this.model = model;
    }

    void deploy(Model next) {
        model = next;
    }

    /** Returns the previous pauses. */
    public KnownPauses follow(KnownPauses next, ResumeRates shared) {
        var before = known;
        known = next;
        rates = shared;
        if (!before.rules().cancellations().equals(next.rules().cancellations())) {
            cancellations = new TreeMap<>();
            next.rules()
                    .cancellations()
                    .forEach((job, selection) -> cancellations.put(job, Wire.of(selection, RunSelection.class)));
            jobsByRun.clear();
        }
        return before;
    }

    // --- the node and its rules

    public boolean isNodePaused() {
        return ofNode;
    }

    public void setNodePaused(boolean next) {
        ofNode = next;
    }

    /** Whether the runs of all rules that can be paused must wait. */
    public boolean holdsAll() {
        return ofNode || known.isStale();
    }

    /** Returns why all runs of a rule must wait; null if they need not. */
    public Hold.@Nullable Reason reasonFor(String rule) {
        if (isPaused(rule)) {
            return Hold.Reason.RULE_PAUSE;
        }
        if (!holdsAll() || !PausedRules.holds(rule)) {
            return null;
        }
        return ofNode ? Hold.Reason.NODE_PAUSE : Hold.Reason.STALE_PAUSES;
    }

    public boolean holds(String rule) {
        return reasonFor(rule) != null;
    }

    /** Whether this rule itself is paused. */
    public boolean isPaused(String rule) {
        return known.rules().holds(model.firstNameOf(rule));
    }

    public boolean hasPausedRules() {
        return !known.rules().paused().isEmpty();
    }

    public Duration pausedSince(String rule, Instant start) {
        return pauseOf(rule) instanceof RulePauses.Pause pause ? pause.lengthSince(start) : Duration.ZERO;
    }

    private RulePauses.@Nullable Pause pauseOf(String rule) {
        return known.rules().of(model.firstNameOf(rule));
    }

    // --- the rate of a resumption

    /** Whether a run that has been ready since a time was held by a pause that has ended with a rate, and has yet to pass that. */
    public boolean awaitsRate(String run, String rule, Instant due) {
        return pauseOf(rule) instanceof RulePauses.Pause pause
                && pause.rate() != null
                && !due.isAfter(pause.last().at())
                && !pastRate.containsKey(run);
    }

    /** Returns whether that rate lets a run pass now, and counts it if so. */
    public boolean passesRate(String run, String rule) {
        var pause = pauseOf(rule);
        boolean passes = rates == null || pause == null || pause.rate() == null || rates.take(rule, pause.rate());
        if (passes) {
            pastRate.put(run, rule);
        }
        return passes;
    }

    /** Lets the runs of a rule that is paused again wait for the rate of its next resumption. */
    public void resetRate(String rule) {
        pastRate.values().removeIf(rule::equals);
    }

    // --- cancellations

    /** Returns whether a job is about to cancel a run. One that has been cancelled may have to execute, in order to compensate. */
    public boolean setsAside(RunRecord run) {
        if (cancellations.isEmpty()) {
            return false;
        }
        boolean isCancelled = run.operations().stream().anyMatch(one -> one.operation() == Operation.CANCEL);
        var job = cancellations.entrySet().stream()
                .filter(one -> !isCancelled && one.getValue().holds(run))
                .map(Map.Entry::getKey)
                .findFirst();
        jobsByRun.compute(run.id(), (_, _) -> job.orElse(null));
        return job.isPresent();
    }

    /** Returns the hold of a run that has been set aside; null for any other. */
    @Nullable
    public Hold cancellationOf(String run) {
        return jobsByRun.get(run) instanceof String job ? new Hold(Hold.Reason.CANCELLATION, null, job) : null;
    }

    /** Forgets a run that has started or ended. */
    public void forget(String run) {
        pastRate.remove(run);
        jobsByRun.remove(run);
    }
}
