package kontor.kernel.shard.gates;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.core.DueWork;
import kontor.kernel.shard.core.PendingReads;

/**
 * The runs that have passed their gates, until they leave memory. While they are few they bypass the {@link DueWork}:
 * its window would be a lower limit than their rule's, and their permits would sit idle behind a flood.
 */
public final class AdmittedRuns {
    private static final int WINDOW = 64;

    private final PendingReads reads;
    private final SequencedSet<String> toExecute = new LinkedHashSet<>();
    private final SequencedSet<String> toEnd = new LinkedHashSet<>();
    private final Set<String> executing = new HashSet<>();
    private final Set<String> ending = new HashSet<>();

    public AdmittedRuns(PendingReads reads) {
        this.reads = reads;
    }

    void add(String run, boolean onlyToEnd) {
        (onlyToEnd ? toEnd : toExecute).add(run);
    }

    void remove(String run) {
        toExecute.remove(run);
        toEnd.remove(run);
        executing.remove(run);
        ending.remove(run);
    }

    /** Reads the runs for which the window has room; during a pause only those that end without executing. */
    void read(boolean isPaused, Out out) {
        while (!isPaused && !toExecute.isEmpty()) {
            var run = toExecute.removeFirst();
            if (executing.size() < WINDOW) {
                executing.add(run);
                reads.requestToExecute(run, out);
            } else {
                reads.answered(run);
            }
        }
        // These end as soon as they are read, so their window cannot stall.
        while (!toEnd.isEmpty() && ending.size() < WINDOW) {
            var run = toEnd.removeFirst();
            ending.add(run);
            reads.request(run, out);
        }
    }
}
