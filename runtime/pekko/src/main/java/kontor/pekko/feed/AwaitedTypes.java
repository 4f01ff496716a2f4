package kontor.pekko.feed;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.Waiting;
import kontor.pekko.node.Batches;
import org.jspecify.annotations.Nullable;

/**
 * The message types that runs of this node wait for, and the work of the {@link MessageMatcher} that has not begun. At most one
 * query per queue is in flight; it covers everything that was queued before it.
 */
public final class AwaitedTypes {
    /** The messages for which no waits have been looked up, by type. */
    final Batches<String, Message> messages = new Batches<>(ArrayList::new);

    /** By type, the first of the messages whose waits are being looked up. */
    final Map<String, Message> lookups = new ConcurrentHashMap<>();

    /** The waits for which no earlier messages have been searched. */
    final Batches<Reach, Search> waits = new Batches<>(LinkedHashSet::new);

    /** The types whose waits are all to be searched again. */
    final Batches<String, String> again = new Batches<>(LinkedHashSet::new);

    private final Set<String> types = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean searchPending = new AtomicBoolean();

    /**
     * Waits that are searched together: those for a type that look about equally far back. A new wait is thus never held up by a
     * search through the messages of weeks.
     */
    record Reach(String type, int digitsOfSeconds, boolean isRepeated) {
        static Reach of(Waiting wait, Instant now, boolean isRepeated) {
            long seconds = Math.max(1, Duration.between(wait.since(), now).toSeconds());
            return new Reach(wait.type(), Long.toString(seconds).length(), isRepeated);
        }
    }

    /** A wait, and its shard's receivers of the result and of each failure. A repeated search has none, and only reports a match. */
    public record Search(
            Waiting waiting,
            @Nullable Consumer<Optional<Message>> result,
            @Nullable Runnable failed) {}

    void add(String type) {
        types.add(type);
    }

    Set<String> types() {
        return Set.copyOf(types);
    }

    boolean contains(String type) {
        return types.contains(type);
    }

    /** Requests a search for all waits. Returns true if none was pending, in which case the caller must schedule it. */
    boolean requestSearch() {
        return searchPending.compareAndSet(false, true);
    }

    /** Marks the start of the search: a later request needs another one. */
    void searchStarted() {
        searchPending.set(false);
    }
}
