package kontor.kernel.shard.core;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import kontor.kernel.port.Store.Due;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.Out;
import org.jspecify.annotations.Nullable;

/**
 * The runs that are being read from the store, with at most one read per run. If a run changes while it is being read,
 * its revision rises and it is read again: continuing from a stale read would repeat steps.
 */
public final class PendingReads {
    private final DueWork dueWork;
    private final Map<String, Read> reads = new HashMap<>();
    private final Set<String> failed = new LinkedHashSet<>();
    private final Set<String> starting = new HashSet<>();

    /** The runs that have got an answer or a cancellation since the shard's snapshot; null once its runs are recovered. */
    private @Nullable Set<String> newerThanSnapshot = new HashSet<>();

    private static final class Read {
        long revision;
        long requested;
    }

    public PendingReads(DueWork dueWork) {
        this.dueWork = dueWork;
    }

    /** Reads a run, unless it is being read. */
    public void request(String run, Out out) {
        if (reads.putIfAbsent(run, new Read()) == null) {
            out.effect(new Effect.Load(run));
        }
    }

    /**
     * Reads a run that is about to execute. If the store has all its changes, the read waits for no record, and the
     * decisions so far can share the record of the run's first step.
     */
    public void requestToExecute(String run, Out out) {
        if (reads.containsKey(run) || out.mayChange(run)) {
            request(run, out);
        } else {
            reads.put(run, new Read());
            starting.add(run);
            out.effect(new Effect.LoadNow(run));
        }
    }

    public boolean isBeingRead(String run) {
        return reads.containsKey(run);
    }

    /** Whether a run will execute as soon as a read under way is done. */
    public boolean anyStarting() {
        return !starting.isEmpty();
    }

    /** Notes that a run has changed, which makes a read under way stale. */
    public void changed(String run) {
        var read = reads.get(run);
        if (read != null) {
            read.revision++;
        }
    }

    /** Notes that the outcome that a run waits for is recorded. The run continues when the shard has room. */
    public void answered(String run) {
        changed(run);
        if (newerThanSnapshot != null) {
            newerThanSnapshot.add(run);
        }
        dueWork.add(new Due(Instant.MIN, run, null));
    }

    /** Whether the recovery of other runs has changed this one, so that it must be read again. */
    public boolean isNewerThanSnapshot(String run) {
        return newerThanSnapshot != null && newerThanSnapshot.contains(run);
    }

    public void recovered() {
        newerThanSnapshot = null;
    }

    /** Reads a run again when the node is resumed. */
    public void defer(String run) {
        dueWork.defer(new Due(Instant.MIN, run, null));
    }

    /** Takes that back for a run that has ended. */
    public void undefer(String run) {
        dueWork.undefer(run);
    }

    /** Returns whether a finished read shows the run's current state. A stale read is repeated. */
    public boolean isCurrent(String run, Out out) {
        starting.remove(run);
        var read = reads.get(run);
        if (read == null) {
            return false;
        }
        if (read.requested == read.revision) {
            reads.remove(run);
            return true;
        }
        read.requested = read.revision;
        out.effect(new Effect.Load(run));
        return false;
    }

    public void failed(String run) {
        starting.remove(run);
        failed.add(run);
    }

    /** Repeats the reads that failed. */
    public void retry(Out out) {
        failed.forEach(run -> out.effect(new Effect.Load(run)));
        failed.clear();
    }

    public boolean anyFailed() {
        return !failed.isEmpty();
    }
}
