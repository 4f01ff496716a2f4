package kontor.store.cassandra.shard;

import java.time.Instant;
import java.util.TreeMap;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** A run in the memory of its shard's owner, with the changes that are not written yet. */
final class CachedRun {
    /** Stands for a state in the list of runs that is not known. */
    static final String UNKNOWN = "?";

    final long position;
    final int n;
    final String type;
    /** Whether {@link #openSteps} is complete, because the run was started during this ownership. */
    final boolean hasAllOpenSteps;

    RunRecord run;
    /** Steps in progress, by index. */
    final TreeMap<Integer, StepRecord> openSteps = new TreeMap<>();

    // The state of the tables.
    boolean stored;
    boolean hasResult;

    @Nullable
    String indexedState;

    @Nullable
    Instant due;

    // Changes that are not written yet.
    boolean changed;
    final TreeMap<Integer, StepRecord> unwrittenSteps = new TreeMap<>();

    /** Caches a new run. */
    CachedRun(RunRecord run, MessagePlans.Location message, int n) {
        this.run = run;
        this.position = message.position();
        this.n = n;
        this.type = message.type();
        this.hasAllOpenSteps = true;
        this.changed = true;
    }

    /** Caches a run that was read from the table. */
    CachedRun(StoredRun storedRun) {
        this.run = storedRun.run();
        this.position = storedRun.position();
        this.n = storedRun.n();
        this.type = storedRun.type();
        this.hasAllOpenSteps = false;
        this.stored = true;
        this.hasResult = run.result() != null;
        this.indexedState = StoredRun.isIndexed(run.state()) ? run.state().word() : UNKNOWN;
        this.due = StoredRun.due(run);
    }
}
