package kontor.pekko;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import kontor.kernel.message.Message;

/**
 * The message types that runs of this node wait for, and the messages for which the store has not yet been searched for waits. At
 * most one query per type is in flight; it covers all messages that were queued before it.
 */
final class AwaitedTypes {
    private final Set<String> types = ConcurrentHashMap.newKeySet();
    private final ConcurrentHashMap<String, List<Message>> queued = new ConcurrentHashMap<>();
    private final AtomicBoolean searchPending = new AtomicBoolean();

    void add(String type) {
        types.add(type);
    }

    Set<String> types() {
        return Set.copyOf(types);
    }

    boolean contains(String type) {
        return types.contains(type);
    }

    /** Adds a message to the queue of its type. Returns true if the queue was idle, in which case the caller must drain it. */
    boolean queue(Message message) {
        var first = new boolean[1];
        queued.compute(message.type(), (_, before) -> {
            first[0] = before == null;
            var list = before == null ? new ArrayList<Message>() : before;
            list.add(message);
            return list;
        });
        return first[0];
    }

    /** Removes and returns the queued messages of a type. An empty result makes the queue idle again. */
    List<Message> take(String type) {
        var taken = new ArrayList<Message>();
        queued.computeIfPresent(type, (_, list) -> {
            taken.addAll(list);
            return list.isEmpty() ? null : new ArrayList<>();
        });
        return taken;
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
