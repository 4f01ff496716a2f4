package kontor.testkit.memory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Envelope;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;
import kontor.kernel.shard.ShardSnapshot.OpenEach;
import kontor.kernel.shard.ShardSnapshot.Outgoing;

/** The rows of one shard: its head, outbox, watermarks, delayed messages and open {@code each}s. */
final class MemoryShard {
    long sequence;
    long epoch;
    private long owned;
    final Map<Integer, TreeMap<Long, Outgoing>> outbox = new TreeMap<>();
    final Map<Integer, Long> posted = new HashMap<>();
    final Map<Integer, Long> taken = new HashMap<>();
    final Map<String, DelayedMessage> delayed = new LinkedHashMap<>();
    final Map<String, OpenEach> each = new LinkedHashMap<>();
    final Map<String, FlowRow> flow = new TreeMap<>();

    /** Starts the next epoch. Writes under an earlier one are refused from now on. */
    long own() {
        owned = Math.max(owned, epoch) + 1;
        return owned;
    }

    /** The epoch that was claimed last; 0 when none was, so that nothing is refused. */
    long owned() {
        return owned;
    }

    /** Refuses a write under an epoch that is over. */
    void fence(int shard, long given) {
        if (given < owned) {
            throw StoreErrors.fenced(shard, owned, given);
        }
    }

    void posted(ShardEvent.Posted event) {
        var envelope = Copies.of(event.envelope(), Envelope.class);
        outbox.computeIfAbsent(event.to(), _ -> new TreeMap<>())
                .put(event.sequence(), new Outgoing(event.to(), event.sequence(), envelope));
        posted.merge(event.to(), event.sequence(), Math::max);
    }

    void delivered(int to, long sequence) {
        var queue = outbox.get(to);
        if (queue != null) {
            queue.headMap(sequence, true).clear();
        }
    }

    List<Outgoing> outgoing() {
        var all = new ArrayList<Outgoing>();
        outbox.values().forEach(queue -> all.addAll(queue.values()));
        return all;
    }
}
