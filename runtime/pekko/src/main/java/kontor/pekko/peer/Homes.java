package kontor.pekko.peer;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import org.apache.pekko.actor.Address;
import org.jspecify.annotations.Nullable;

/** The nodes on which the shards were last seen. Each node announces the shards that it starts, and a periodic census fills the gaps. */
public final class Homes {
    private final Map<Integer, Home> seen = new ConcurrentHashMap<>();
    private final List<IntConsumer> listeners = new CopyOnWriteArrayList<>();

    /** A shard was on this node at that value of {@link System#nanoTime}, or later. */
    private record Home(Address node, long nanos) {}

    /** Takes the result of a census that began at a value of {@link System#nanoTime}. Later announcements stay. */
    public void counted(Map<Integer, Address> homes, long began) {
        seen.entrySet()
                .removeIf(home ->
                        !homes.containsKey(home.getKey()) && home.getValue().nanos() - began < 0);
        homes.forEach((shard, node) -> seen.merge(
                shard, new Home(node, began), (known, counted) -> known.nanos() - began < 0 ? counted : known));
    }

    /** Notes that a shard has started on a node. */
    public void started(int shard, Address node) {
        seen.put(shard, new Home(node, System.nanoTime()));
        listeners.forEach(listener -> listener.accept(shard));
    }

    /** Calls the listener with each shard that starts, on any node. Pekko drops requests that reach a shard while it moves. */
    public void onStarted(IntConsumer listener) {
        listeners.add(listener);
    }

    /** Returns a shard's node, or null if no node has reported the shard. */
    @Nullable
    public Address of(int shard) {
        var home = seen.get(shard);
        return home == null ? null : home.node();
    }
}
