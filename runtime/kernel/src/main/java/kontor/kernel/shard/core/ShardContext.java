package kontor.kernel.shard.core;

import java.time.Instant;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import kontor.kernel.guard.Guard;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.message.Message;
import kontor.kernel.model.Guarantees;
import kontor.kernel.model.Model;
import kontor.kernel.model.RuleModel;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunPhase;
import kontor.kernel.run.RunRecord;
import org.jspecify.annotations.Nullable;

/** The values that all parts of one shard share. Only the release, the pauses and the time change. */
public final class ShardContext {
    private final int shard;
    private final int shards;
    private final DoubleSupplier jitter;
    private final LogicalClock clock;
    private final Guard guard;
    private final Pauses pauses;
    private Model model;
    private Instant now = Instant.EPOCH;
    private BooleanSupplier hasNodeWithoutEditions = () -> false;
    private BiConsumer<RunPhase, Transition> observer = (_, _) -> {};
    private BiFunction<RunRecord, Message, RunRecord> naming = (run, _) -> run;

    public ShardContext(int shard, int shards, Model model, DoubleSupplier jitter, LogicalClock clock, Guard guard) {
        this.shard = shard;
        this.shards = shards;
        this.model = model;
        this.jitter = jitter;
        this.clock = clock;
        this.guard = guard;
        this.pauses = new Pauses(model);
    }

    public int shard() {
        return shard;
    }

    public int shards() {
        return shards;
    }

    public Model model() {
        return model;
    }

    public void deploy(Model next) {
        model = next;
        pauses.deploy(next);
    }

    /** Returns the time of the command that the shard is handling. */
    public Instant now() {
        return now;
    }

    public void at(Instant time) {
        now = time;
    }

    public void watchVersions(BooleanSupplier older) {
        hasNodeWithoutEditions = older;
    }

    /** Whether the cluster has a node of version 0.4.0 or earlier, which may take this shard over. */
    public boolean hasNodeWithoutEditions() {
        return hasNodeWithoutEditions.getAsBoolean();
    }

    /** Returns the guarantees with which a run begins. An older node that took it over could not replay the steps that they add. */
    public Guarantees guaranteesOf(RuleModel rule) {
        var wanted = model.guaranteesOf(rule);
        return wanted.equals(rule.options().guarantees()) || !hasNodeWithoutEditions.getAsBoolean()
                ? wanted
                : rule.options().guarantees();
    }

    public Pauses pauses() {
        return pauses;
    }

    /** Returns a run in its next phase. Every change of a phase in the shard goes through here. */
    public RunRecord after(Transition transition, RunRecord run, @Nullable PreviousAttempt previous) {
        observer.accept(run.phase(), transition);
        return transition.apply(run, previous);
    }

    public RunRecord after(Transition transition, RunRecord run) {
        return after(transition, run, null);
    }

    public void observe(BiConsumer<RunPhase, Transition> by) {
        observer = by;
    }

    /** Draws a number from 0 to 1. */
    public double chance() {
        return jitter.getAsDouble();
    }

    public LogicalClock clock() {
        return clock;
    }

    public Guard guard() {
        return guard;
    }

    public void nameRuns(BiFunction<RunRecord, Message, RunRecord> by) {
        naming = by;
    }

    /** Returns a new run with its final id and start. */
    public RunRecord named(RunRecord run, Message message) {
        return naming.apply(run, message);
    }
}
