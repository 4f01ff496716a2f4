package kontor.store.cassandra;

import java.time.Instant;
import java.util.TreeMap;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import org.jspecify.annotations.Nullable;

/** What a shard's owner remembers of a run, and what of it is not written yet. */
final class CachedRun {
    /** It is not known what its list says of its state. */
    static final String UNKNOWN = "?";

    final long position;
    final int n;
    final String type;
    /** Whether all its open steps are remembered, because it was started in this ownership. */
    final boolean hasAllOpenSteps;

    RunRecord run;
    /** Steps under way. */
    final TreeMap<Integer, StepRecord> openSteps = new TreeMap<>();

    // What the tables say.
    boolean stored;
    boolean hasResult;

    @Nullable
    String indexedState;

    @Nullable
    Instant due;

    // What is to be written.
    boolean changed;
    final TreeMap<Integer, StepRecord> unwrittenSteps = new TreeMap<>();

    /** A run that starts. */
    CachedRun(RunRecord run, MessagePlans.Location message, int n) {
        this.run = run;
        this.position = message.position();
        this.n = n;
        this.type = message.type();
        this.hasAllOpenSteps = true;
        this.changed = true;
    }

    /** A run that was read. */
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
