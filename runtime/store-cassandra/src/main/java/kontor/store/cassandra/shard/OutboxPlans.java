package kontor.store.cassandra.shard;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Wire;
import kontor.kernel.shard.ShardEvent.Posted;

/** Plans the changes of a shard's outbox, and of its watermarks for other shards. */
final class OutboxPlans {
    private final Slots slots;
    private final Map<Integer, TreeSet<Long>> outbox = new HashMap<>();

    OutboxPlans(Slots slots) {
        this.slots = slots;
    }

    private static String name(int to, long sequence) {
        return to + ":" + sequence;
    }

    /** Loads an envelope that is in the table. */
    void load(int to, long sequence) {
        outbox.computeIfAbsent(to, _ -> new TreeSet<>()).add(sequence);
    }

    void posted(Posted event) {
        load(event.to(), event.sequence());
        slots.put(
                SlotKind.OUTBOX,
                name(event.to(), event.sequence()),
                event.to(),
                event.sequence(),
                Wire.write(event.envelope(), Envelope.class));
        advance(event.to(), 0, event.sequence());
    }

    void delivered(int to, long sequence) {
        var waiting = outbox.get(to);
        if (waiting != null) {
            var delivered = waiting.headSet(sequence, true);
            delivered.forEach(one -> slots.remove(SlotKind.OUTBOX, name(to, one)));
            delivered.clear();
        }
        // A lane that comes from another store has no envelopes that were posted here.
        advance(to, 0, sequence);
    }

    void taken(int from, long sequence) {
        advance(from, sequence, 0);
    }

    private void advance(int peer, long taken, long posted) {
        var name = Integer.toString(peer);
        slots.put(
                SlotKind.LANE,
                name,
                Math.max(slots.n(SlotKind.LANE, name), taken),
                Math.max(slots.m(SlotKind.LANE, name), posted));
    }
}
