package kontor.store.cassandra.shard;

import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import kontor.kernel.message.Wire;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.where.WaitAddress;
import kontor.store.cassandra.log.CqlChange;
import org.jspecify.annotations.Nullable;

/**
 * Plans the changes of waits for messages. A wait is stored by address, for the node that accepts a message; by shard,
 * for recovery; and by type, for the search after a crash and for nodes that know no addresses.
 */
public final class WaitPlans {
    private static final int SPARE = 64;
    private static final byte[] EMPTY = {};

    private final int shard;
    private final Slots slots;
    private final WaitAddresses addresses;
    private final Map<String, Wait> waits = new HashMap<>();
    private final Map<String, OfType> types = new HashMap<>();
    private final Map<Place, byte @Nullable []> pending = new LinkedHashMap<>();

    /** The waits without an address, which are written again when they get one. */
    private final Map<String, Waiting> unfiled = new HashMap<>();

    /** The slots of this shard's waits for a type. */
    private static final class OfType {
        final String type;
        final BitSet taken = new BitSet();
        int count;

        OfType(String type) {
            this.type = type;
        }
    }

    private record Place(OfType among, int slot) {}

    /** The rows of a wait. The digest and its slot mean nothing for a wait without an address. */
    private record Wait(Place place, long digest, int addressSlot) {}

    WaitPlans(int shard, Slots slots) {
        this.shard = shard;
        this.slots = slots;
        this.addresses = new WaitAddresses(shard);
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
    void load(Waiting wait, int slot, int addressSlot) {
        var name = name(wait.run(), wait.step());
        var place = new Place(types.computeIfAbsent(wait.type(), OfType::new), slot);
        place.among().taken.set(slot);
        place.among().count++;
        var address = wait.address();
        waits.put(name, new Wait(place, address == null ? 0 : address.digest(), addressSlot));
        if (address == null) {
            unfiled.put(name, wait);
        } else {
            addresses.load(address.digest(), addressSlot);
        }
    }

    void begin(Waiting wait) {
        end(wait.run(), wait.step());
        var among = types.computeIfAbsent(wait.type(), OfType::new);
        int slot = among.taken.nextClearBit(0);
        var body = Wire.write(wait, Waiting.class);
        var address = wait.address();
        int addressSlot = address == null ? 0 : addresses.add(wait.type(), address, body);
        load(wait, slot, addressSlot);
        pending.put(new Place(among, slot), body);
        slots.put(SlotKind.WAIT, name(wait.run(), wait.step()), slot, addressSlot, body);
    }

    void file(String run, int step, WaitAddress address) {
        var wait = unfiled.get(name(run, step));
        if (wait != null) {
            begin(wait.at(address));
        }
    }

    void end(String run, int step) {
        var name = name(run, step);
        var wait = waits.remove(name);
        if (wait == null) {
            return;
        }
        var place = wait.place();
        place.among().taken.clear(place.slot());
        place.among().count--;
        // As in Slots: emptied for reuse, or deleted if far beyond the number in use.
        pending.put(place, place.slot() > 2 * place.among().count + SPARE ? null : EMPTY);
        slots.remove(SlotKind.WAIT, name);
        if (unfiled.remove(name) == null) {
            addresses.remove(wait.digest(), wait.addressSlot());
        }
    }

    void flush(List<CqlChange> changes) {
        addresses.flush(changes);
        pending.forEach((place, body) -> {
            var key = ShardTables.waitKey(place.among().type, shard, place.slot());
            changes.add(
                    body == null
                            ? CqlChange.delete(ShardTables.WAIT, key)
                            : CqlChange.insert(ShardTables.WAIT, key, List.of(CqlChange.cell("body", body))));
        });
        pending.clear();
    }
}
