package kontor.kernel.backend;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.ObjIntConsumer;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.shard.EachState;

/** The lists of a backend whose {@link Slot}s are one keyed table. {@link ScannedShards} reads shards through it. */
public interface SlotLists extends ListRows {
    /** Passes each slot of a kind to a consumer, with its shard, one at a time and in any order. */
    <T extends Slot> CompletionStage<Void> slots(Class<T> kind, ObjIntConsumer<T> slots);

    @Override
    default CompletionStage<Optional<EachState>> openEach(String run) {
        var found = new ArrayList<EachState>();
        return slots(Slot.Each.class, (slot, _) -> {
                    if (slot.each().run().equals(run)) {
                        found.add(slot.each().state());
                    }
                })
                .thenApply(_ -> found.stream().findFirst());
    }

    @Override
    default CompletionStage<Map<String, StoredSchedule>> schedules() {
        var schedules = new HashMap<String, StoredSchedule>();
        return slots(Slot.Schedule.class, (slot, _) -> schedules.put(slot.rule(), slot.schedule()))
                .thenApply(_ -> schedules);
    }
}
