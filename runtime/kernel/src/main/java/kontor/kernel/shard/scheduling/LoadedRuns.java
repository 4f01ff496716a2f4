package kontor.kernel.shard.scheduling;

import java.util.HashMap;
import java.util.Map;
import kontor.kernel.message.Outcome;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.LoadedRun;
import kontor.kernel.shard.core.PendingReads;
import kontor.kernel.shard.core.RunWaiters;
import org.jspecify.annotations.Nullable;

/** The runs that a shard has in memory, and the changes of their records. */
public final class LoadedRuns {
    private final PendingReads reads;
    private final RunWaiters waiters;
    private final Map<String, LoadedRun> byId = new HashMap<>();
    private long tokens;
    private int executing;

    public LoadedRuns(PendingReads reads, RunWaiters waiters) {
        this.reads = reads;
        this.waiters = waiters;
    }

    public int size() {
        return byId.size();
    }

    /** How many runs have a thread; the others in memory are queued. */
    public int executing() {
        return executing;
    }

    @Nullable
    LoadedRun find(String run) {
        return byId.get(run);
    }

    void add(LoadedRun loaded) {
        byId.put(loaded.run.id(), loaded);
    }

    /** Gives a run that has been added its thread. */
    void execute(LoadedRun loaded, Out out) {
        loaded.token = ++tokens;
        executing++;
        out.effect(new Effect.Start(loaded.ticket(), loaded.token));
    }

    void remove(String run) {
        if (byId.remove(run) instanceof LoadedRun loaded && loaded.token > 0) {
            executing--;
        }
    }

    /** Stores a run's new record, and tells those who wait for it. */
    void moved(LoadedRun loaded, RunRecord run, @Nullable Outcome outcome, Out out) {
        loaded.run = run;
        reads.changed(run.id());
        out.event(new ShardEvent.Moved(run));
        waiters.moved(run, outcome, out);
    }
}
