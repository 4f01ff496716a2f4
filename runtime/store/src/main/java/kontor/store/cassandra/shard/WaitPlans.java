package kontor.store.cassandra.shard;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.message.Wire;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardEvent.Awaiting;
import kontor.store.cassandra.log.CqlChange;
import org.jspecify.annotations.Nullable;

/**
 * Plans the changes of waits for messages. A wait is stored by type, for the node that accepts a message, and by shard,
 * for recovery.
 */
public final class WaitPlans {
    private static final int SPARE = 64;
    private static final byte[] EMPTY = {};

    private final int shard;
    private final Slots slots;
    private final Map<String, Wait> waits = new HashMap<>();
    private final Map<String, BitSet> taken = new HashMap<>();
    private final Map<Wait, byte @Nullable []> pending = new LinkedHashMap<>();

    /** The location of a wait: its slot among this shard's waits for a type. */
    private record Wait(String type, int slot) {}

    WaitPlans(int shard, Slots slots) {
        this.shard = shard;
        this.slots = slots;
    }

    static String name(String run, int step) {
        return run + "." + step;
    }

    /** Returns the run in a result of {@link #name}. A text without a step is returned unchanged. */
    public static String run(String name) {
        int dot = name.lastIndexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }

    /** Loads a wait that is in the tables. */
    void load(Waiting wait, int slot) {
        waits.put(name(wait.run(), wait.step()), new Wait(wait.type(), slot));
        slots(wait.type()).set(slot);
    }

    private BitSet slots(String type) {
        return taken.computeIfAbsent(type, _ -> new BitSet());
    }

    void begin(Awaiting event) {
        end(event.run(), event.step());
        var name = name(event.run(), event.step());
        var free = slots(event.type()).nextClearBit(0);
        var wait = new Wait(event.type(), free);
        slots(event.type()).set(free);
        waits.put(name, wait);
        var body = Wire.write(
                new Waiting(event.run(), event.step(), shard, event.equals(), event.since(), event.type()),
                Waiting.class);
        pending.put(wait, body);
        slots.put(SlotKind.WAIT, name, free, 0, body);
    }

    void end(String run, int step) {
        var wait = waits.remove(name(run, step));
        if (wait == null) {
            return;
        }
        var left = slots(wait.type());
        left.clear(wait.slot());
        // As in Slots: emptied for reuse, or deleted if far beyond the number in use.
        pending.put(wait, wait.slot() > 2 * left.cardinality() + SPARE ? null : EMPTY);
        slots.remove(SlotKind.WAIT, name(run, step));
    }

    void flush(List<CqlChange> changes) {
        pending.forEach((wait, body) -> {
            var key = List.of(
                    CqlChange.cell("type", wait.type()),
                    CqlChange.cell("shard", shard),
                    CqlChange.cell("slot", wait.slot()));
            changes.add(
                    body == null
                            ? CqlChange.delete(ShardTables.WAIT, key)
                            : CqlChange.insert(ShardTables.WAIT, key, List.of(CqlChange.cell("body", body))));
        });
        pending.clear();
    }
}
