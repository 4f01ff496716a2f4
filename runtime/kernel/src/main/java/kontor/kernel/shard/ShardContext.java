package kontor.kernel.shard;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BiFunction;
import java.util.function.DoubleSupplier;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.message.Message;
import kontor.kernel.model.Model;
import kontor.kernel.port.KnownPauses;
import kontor.kernel.port.RulePauses;
import kontor.kernel.run.RunRecord;
import org.jspecify.annotations.Nullable;

/** The values that all parts of one shard share. Only the release and the pause change. */
final class ShardContext {
    private final int shard;
    private final int shards;
    private final DoubleSupplier jitter;
    private final LogicalClock clock;
    private final Guard guard;
    private Model model;
    private boolean paused;
    private KnownPauses pauses = KnownPauses.NONE;
    private @Nullable ResumeRates rates;
    private BiFunction<RunRecord, Message, RunRecord> naming = (run, _) -> run;

    ShardContext(int shard, int shards, Model model, DoubleSupplier jitter, LogicalClock clock, Guard guard) {
        this.shard = shard;
        this.shards = shards;
        this.model = model;
        this.jitter = jitter;
        this.clock = clock;
        this.guard = guard;
    }

    int shard() {
        return shard;
    }

    int shards() {
        return shards;
    }

    Model model() {
        return model;
    }

    void deploy(Model next) {
        model = next;
    }

    boolean isPaused() {
        return paused;
    }

    void setPaused(boolean next) {
        paused = next;
    }

    /** Whether the runs of all rules that can be paused must wait. */
    boolean holdsAll() {
        return paused || pauses.isStale();
    }

    /** Whether the runs of a rule must wait until it or the node is resumed, or until the node has read the pauses again. */
    boolean holds(String rule) {
        return holdsUntilResumed(rule) || mayBePaused(rule);
    }

    /** Whether they wait for an operator. */
    boolean holdsUntilResumed(String rule) {
        return (paused && PausedRules.holds(rule)) || isPaused(rule);
    }

    boolean isPaused(String rule) {
        return pauses.rules().holds(model.firstNameOf(rule));
    }

    boolean mayBePaused(String rule) {
        return PausedRules.mayBePaused(pauses, model, rule);
    }

    boolean hasPausedRules() {
        return !pauses.rules().paused().isEmpty();
    }

    Duration pausedSince(String rule, Instant start) {
        return pauses.rules().of(model.firstNameOf(rule)) instanceof RulePauses.Pause pause
                ? pause.lengthSince(start)
                : Duration.ZERO;
    }

    /** Returns the previous pauses. */
    KnownPauses follow(KnownPauses next, ResumeRates shared) {
        var before = pauses;
        pauses = next;
        rates = shared;
        return before;
    }

    /** Whether a run that has been due since a time was held by a pause that has ended with a rate. */
    boolean paces(String rule, Instant due) {
        return pauses.rules().of(model.firstNameOf(rule)) instanceof RulePauses.Pause pause
                && pause.rate() != null
                && !due.isAfter(pause.last().at());
    }

    /** Returns whether that rate lets another run continue now, and counts it if so. */
    boolean takeFromRate(String rule) {
        var pause = pauses.rules().of(model.firstNameOf(rule));
        return rates == null || pause == null || pause.rate() == null || rates.take(rule, pause.rate());
    }

    /** Draws a number from 0 to 1. */
    double chance() {
        return jitter.getAsDouble();
    }

    LogicalClock clock() {
        return clock;
    }

    Guard guard() {
        return guard;
    }

    void nameRuns(BiFunction<RunRecord, Message, RunRecord> by) {
        naming = by;
    }

    /** Returns a new run with its final id and start. */
    RunRecord named(RunRecord run, Message message) {
        return naming.apply(run, message);
    }
}
