package kontor.kernel.shard;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.IntSupplier;
import kontor.kernel.port.Store.Due;
import org.jspecify.annotations.Nullable;

/**
 * The runs and delayed messages of a shard that are due and have not begun, oldest first. A few begin at once; a flood begins as
 * fast as earlier ones finish, so that memory stays bounded and new messages are served in the meantime.
 */
final class Backlog {
    /** A backlog of up to this many windows is not a flood. */
    private static final int BURST_WINDOWS = 4;

    /** A flood pauses while the shard has this many windows of work, such as the runs that the woken ones have caused. */
    private static final int BUSY_WINDOWS = 8;

    /**
     * After this many nudges without a start, another window starts: the executing runs may be waiting for one in the
     * backlog.
     */
    private static final int STALLED_NUDGES = 3;

    private final int window;
    private final Deque<Due> waiting = new ArrayDeque<>();
    private final Set<String> begun = new HashSet<>();
    private final Set<Due> deferred = new LinkedHashSet<>();
    private int sinceNudge;
    private int stalled;
    private int overdue;

    Backlog(int window) {
        this.window = window;
    }

    void add(Due due) {
        waiting.add(due);
    }

    /** Sets an item aside until the node is resumed. */
    void defer(Due due) {
        deferred.add(due);
    }

    void addDeferred() {
        waiting.addAll(deferred);
        deferred.clear();
    }

    /**
     * Removes and returns the next item that may begin; null if none may.
     *
     * @param load the shard's executing runs and envelopes under way
     */
    @Nullable
    Due next(IntSupplier load) {
        if (waiting.isEmpty() || !hasRoom(load)) {
            return null;
        }
        overdue = Math.max(0, overdue - 1);
        sinceNudge++;
        var due = waiting.remove();
        if (due.run() != null) {
            begun.add(due.run());
        }
        return due;
    }

    private boolean hasRoom(IntSupplier load) {
        return overdue > 0
                || waiting.size() + Math.max(sinceNudge, begun.size()) <= BURST_WINDOWS * window
                || (begun.size() < window && load.getAsInt() < BUSY_WINDOWS * window);
    }

    /** Notes that a run has left memory again. */
    void finished(String run) {
        begun.remove(run);
    }

    void nudge() {
        stalled = waiting.isEmpty() || sinceNudge > 0 ? 0 : stalled + 1;
        sinceNudge = 0;
        if (stalled >= STALLED_NUDGES) {
            begun.clear();
            overdue = Math.min(window, waiting.size());
        }
    }

    int size() {
        return waiting.size();
    }
}
