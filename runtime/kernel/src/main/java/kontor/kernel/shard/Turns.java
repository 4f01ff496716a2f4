package kontor.kernel.shard;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Who is at work for a key, and who waits for their turn, in order. */
final class Turns {
    private final Map<String, Deque<String>> queues = new HashMap<>();
    private final Set<String> suspended = new HashSet<>();

    /** Takes the turn, or a place in the queue for it; whether it is one's turn now. */
    boolean take(String key, String run) {
        var queue = queues.computeIfAbsent(key, _ -> new ArrayDeque<>(2));
        if (!suspended.remove(run)) {
            queue.add(run);
        }
        return run.equals(queue.peek());
    }

    /** Goes away for a while, and keeps the turn or the place. */
    void keep(String run) {
        suspended.add(run);
    }

    /** Whether a run is away, and has kept its turn or place. */
    boolean isKept(String run) {
        return suspended.contains(run);
    }

    /** Leaves the turn or the queue; who is next, null when nobody is or somebody else is still at work. */
    @Nullable
    String leave(String key, String run) {
        suspended.remove(run);
        var queue = queues.get(key);
        if (queue == null) {
            return null;
        }
        var wasFirst = run.equals(queue.peek());
        queue.remove(run);
        if (queue.isEmpty()) {
            queues.remove(key);
            return null;
        }
        return wasFirst ? queue.peek() : null;
    }
}
