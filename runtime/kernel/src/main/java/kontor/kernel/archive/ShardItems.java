package kontor.kernel.archive;

import static kontor.kernel.port.Futures.await;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.Slot;
import kontor.kernel.port.Store.Due;
import kontor.kernel.rows.StoredSchedule;
import kontor.kernel.shard.ShardSnapshot.DelayedMessage;

/** Reads the slots of a shard, in the form that is the same for every store. */
final class ShardItems {
    private ShardItems() {}

    /** Returns all slots but the delayed messages. */
    static List<Item> slots(Backend backend, int shard) {
        var stored = await(backend.shardRows().read(shard, Instant.MIN)).slots();
        var delivered = new HashMap<Integer, Long>();
        for (var slot : stored) {
            if (slot instanceof Slot.Posted(var posted)) {
                delivered.merge(posted.to(), posted.sequence() - 1, Math::min);
            }
        }
        var schedules = stored.stream().anyMatch(Slot.Schedule.class::isInstance)
                ? await(backend.lists().schedules())
                : Map.<String, StoredSchedule>of();
        return stored.stream()
                .map(slot -> switch (slot) {
                    case Slot.Head head -> new Slot.Head(head.sequence(), 0);
                    case Slot.Lane(int peer, long taken, long sent) ->
                        new Slot.Lane(peer, taken, delivered.getOrDefault(peer, sent));
                    case Slot.Schedule(var rule, var brief) ->
                        new Slot.Schedule(rule, schedules.getOrDefault(rule, brief));
                    default -> slot;
                })
                .filter(ShardItems::isWanted)
                .<Item>map(slot -> new Item.Slotted(shard, slot))
                .toList();
    }

    // Only some stores have a row for a lane that has nothing to say.
    private static boolean isWanted(Slot slot) {
        return !(slot instanceof Slot.Delayed)
                && !(slot instanceof Slot.Lane lane && lane.taken() == 0 && lane.sent() == 0);
    }

    /** Returns at least the delayed messages that are due in (after, until], earliest first. */
    static List<Item> delayed(Backend backend, int shard, Instant after, Instant until) {
        var timers = new ArrayList<>(await(backend.shardRows().timers(shard, after, until)));
        timers.removeIf(timer -> timer.message() == null);
        timers.sort(Comparator.comparing(Due::at));
        return timers.stream()
                .<Item>map(timer -> new Item.Slotted(
                        shard,
                        new Slot.Delayed(new DelayedMessage(Objects.requireNonNull(timer.message()), timer.at()))))
                .toList();
    }
}
