package kontor.kernel.shard.gates;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.flow.GateSignal.InBatch;
import kontor.kernel.flow.Notice;
import kontor.kernel.shard.Out;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.core.PendingReads;
import org.jspecify.annotations.Nullable;

/** The signals that wait for their runs to be read, in the order of their arrival. */
public final class Notices {
    private final Map<String, TreeMap<Long, Notice>> byRun = new HashMap<>();
    private final AdmittedRuns reads;
    private long numbers;

    public Notices(PendingReads pending) {
        this.reads = new AdmittedRuns(pending);
    }

    public void add(InBatch signal, Out out) {
        var notice = new Notice(numbers + 1, signal);
        recover(notice);
        out.event(new ShardEvent.FlowMoved(notice.name(), notice));
    }

    void recover(Notice notice) {
        numbers = Math.max(numbers, notice.number());
        byRun.computeIfAbsent(notice.signal().run(), _ -> new TreeMap<>()).put(notice.number(), notice);
        reads.add(notice.signal().run(), true);
    }

    /** Removes and returns the oldest signal for a run that has been read; null if none waits. */
    @Nullable
    public InBatch take(String run, Out out) {
        var waiting = byRun.isEmpty() ? null : byRun.get(run);
        if (waiting == null) {
            return null;
        }
        var notice = waiting.pollFirstEntry().getValue();
        out.event(new ShardEvent.FlowMoved(notice.name(), null));
        reads.remove(run);
        if (waiting.isEmpty()) {
            byRun.remove(run);
        } else {
            reads.add(run, true);
        }
        return notice.signal();
    }

    /** Reads as many of the runs as there is room for. */
    void read(Out out) {
        reads.read(false, out);
    }
}
