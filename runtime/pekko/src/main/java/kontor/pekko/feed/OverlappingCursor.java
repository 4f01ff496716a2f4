package kontor.pekko.feed;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import kontor.kernel.port.Store.LoggedMessage;

/**
 * A cursor over a log that other nodes also write to, where a message may become visible behind one that was already read. Every
 * round therefore starts where the log ended some seconds ago, and skips the messages that were already delivered.
 */
final class OverlappingCursor {
    /** The maximum time from a message's taking its position in the log to its being readable, including clock skew. */
    static final Duration MAX_DELAY = Duration.ofSeconds(10);

    private final Map<String, Long> delivered = new HashMap<>();
    private final Deque<Checkpoint> checkpoints = new ArrayDeque<>();
    private long newest;

    /** The end of the log at a point in time. */
    private record Checkpoint(long position, long nanos) {}

    OverlappingCursor(long position, long nanos) {
        newest = position;
        checkpoints.add(new Checkpoint(position, nanos));
    }

    /** Starts a round at a time in nanoseconds, and returns the position to read from. */
    long from(long nanos) {
        checkpoints.addLast(new Checkpoint(newest, nanos));
        var old = nanos - TimeUnit.MILLISECONDS.toNanos(MAX_DELAY.toMillis());
        // The newest checkpoint that is old enough stays at the head.
        var first = checkpoints.removeFirst();
        while (!checkpoints.isEmpty() && checkpoints.getFirst().nanos() <= old) {
            first = checkpoints.removeFirst();
        }
        checkpoints.addFirst(first);
        long from = first.position();
        delivered.values().removeIf(position -> position <= from);
        return from;
    }

    /** Returns the messages that have not been delivered yet, in order. */
    List<LoggedMessage> undelivered(List<LoggedMessage> read) {
        read.forEach(message -> newest = Math.max(newest, message.position()));
        return read.stream()
                .filter(message -> delivered.putIfAbsent(message.message().identity(), message.position()) == null)
                .toList();
    }
}
