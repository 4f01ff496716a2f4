package kontor.kernel.shard.core;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntSupplier;
import kontor.kernel.port.Store.Due;
import org.jspecify.annotations.Nullable;

/**
 * Runs and delayed messages of a shard that are due and have not been read or sent, oldest first. A run has its place only while it is
 * read. After that its rule and subject are known, and the {@code RunQueue} paces it without holding up the others.
 */
public final class DueWork {
    /** Up to this many windows of due work are not a flood. */
    public static final int BURST_WINDOWS = 4;

    /** A flood pauses while the shard has this many windows of envelopes under way. */
    private static final int BUSY_WINDOWS = 8;

    /**
     * After this many nudges without a start, another window starts: the earlier ones may be waiting for it.
     */
    public static final int STALLED_NUDGES = 3;

    private final int window;
    private final Deque<Due> waiting = new ArrayDeque<>();
    private final Set<String> begun = new HashSet<>();
    private final Set<Due> deferred = new LinkedHashSet<>();
    private int sinceNudge;
    private int stalled;
    private int overdue;

    public DueWork(int window) {
        this.window = window;
    }

    public void add(Due due) {
        waiting.add(due);
    }

    /** Sets an item aside until the node is resumed. */
    public void defer(Due due) {
        deferred.add(due);
    }

    void undefer(String run) {
        if (!deferred.isEmpty()) {
            deferred.remove(new Due(Instant.MIN, run, null));
        }
    }

    public void addDeferred() {
        waiting.addAll(deferred);
        deferred.clear();
    }

    /**
     * Removes and returns the next item that may begin; null if none may.
     *
     * @param load the shard's envelopes under way
     */
    @Nullable
    public Due next(IntSupplier load) {
        if (waiting.isEmpty() || !hasRoom(load)) {
            return null;
        }
        overdue = Math.max(0, overdue - 1);
        sinceNudge++;
        var due = waiting.remove();
        if (due.run() != null) {
            begin(due.run());
        }
        return due;
    }

    private boolean hasRoom(IntSupplier load) {
        return overdue > 0 || !isFlood() || (begun.size() < window && load.getAsInt() < BUSY_WINDOWS * window);
    }

    public boolean isFlood() {
        return waiting.size() + Math.max(sinceNudge, begun.size()) > BURST_WINDOWS * window;
    }

    public boolean hasBegun(String run) {
        return !begun.isEmpty() && begun.contains(run);
    }

    /** Gives a place to something that is being read. */
    public void begin(String key) {
        begun.add(key);
    }

    /** Notes that a run has been read. */
    public void finished(String run) {
        begun.remove(run);
    }

    public void nudge() {
        stalled = waiting.isEmpty() || sinceNudge > 0 ? 0 : stalled + 1;
        sinceNudge = 0;
        if (stalled >= STALLED_NUDGES) {
            begun.clear();
            overdue = Math.min(window, waiting.size());
        }
    }

    public int size() {
        return waiting.size();
    }
}
