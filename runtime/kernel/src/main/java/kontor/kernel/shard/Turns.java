package kontor.kernel.shard;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** For each key, the run that has the turn and the runs that wait for it, in order. */
final class Turns {
    private final Map<String, Deque<String>> queues = new HashMap<>();
    private final Set<String> suspended = new HashSet<>();

    /** Takes the turn, or a place in its queue. Returns whether the run has the turn. */
    boolean take(String key, String run) {
        var queue = queues.computeIfAbsent(key, _ -> new ArrayDeque<>(2));
        if (!suspended.remove(run)) {
            queue.add(run);
        }
        return run.equals(queue.peek());
    }

    /** Keeps the turn or place of a run that leaves memory for a while. */
    void keep(String run) {
        suspended.add(run);
    }

    /** Whether a run has the turn, or a place in its queue. */
    boolean has(String key, String run) {
        var queue = queues.get(key);
        return queue != null && queue.contains(run);
    }

    /** Whether a run has left memory but kept its turn or place. */
    boolean isKept(String run) {
        return suspended.contains(run);
    }

    /** Releases a run's turn or place. Returns the run that gets the turn; null if none waits, or another run still has it. */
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
