package kontor.store.cassandra.shard;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import kontor.kernel.message.Message;
import kontor.kernel.message.Wire;
import kontor.store.cassandra.log.CqlChange;
import org.jspecify.annotations.Nullable;

/**
 * Plans the changes of a shard's timers: suspended runs and delayed messages, by due time. The shard stores the number
 * of rows in each time bucket, so that an empty bucket is never read.
 */
public final class DuePlans {
    public static final String OF_RUN = "run";
    static final String OF_MESSAGE = "message";

    /** The number of delayed messages whose due times are cached. */
    static final int MAX_CACHED = 4_096;

    private final int shard;
    private final Slots slots;
    private final Map<String, Instant> delayed = new LinkedHashMap<>(64, 0.75f, true);
    private final Map<Key, Row> pending = new LinkedHashMap<>();
    private @Nullable Instant lastUndelayed;

    private record Key(Instant due, String kind, String id) {}

    /** A row to insert or delete. The row of a delayed message has the message as its body. */
    private record Row(boolean exists, byte @Nullable [] body) {}

    DuePlans(int shard, Slots slots) {
        this.shard = shard;
        this.slots = slots;
    }

    /** Begins a batch, with the due times of the delayed messages that were read for it. */
    void begin(Map<String, Instant> found) {
        var oldest = delayed.keySet().iterator();
        while (delayed.size() > MAX_CACHED && oldest.hasNext()) {
            oldest.next();
            oldest.remove();
        }
        found.forEach(delayed::putIfAbsent);
    }

    boolean knows(String message) {
        return delayed.containsKey(message);
    }

    /** Returns the due time of the delayed message that was sent last, or null before the first. */
    @Nullable
    Instant lastUndelayed() {
        return lastUndelayed;
    }

    /** Returns the buckets that have rows, in order. */
    List<Long> buckets() {
        return slots.names(SlotKind.DUE).stream().map(Long::valueOf).sorted().toList();
    }

    void delay(Message message, Instant due) {
        undelay(message.id());
        delayed.put(message.id(), due);
        put(due, OF_MESSAGE, message.id(), Wire.write(message, Message.class));
    }

    void undelay(String message) {
        var due = delayed.remove(message);
        if (due != null) {
            remove(due, OF_MESSAGE, message);
            lastUndelayed = due;
        }
    }

    void put(Instant due, String kind, String id, byte @Nullable [] body) {
        pending.put(new Key(due, kind, id), new Row(true, body));
        count(due, 1);
    }

    void remove(Instant due, String kind, String id) {
        pending.put(new Key(due, kind, id), new Row(false, null));
        count(due, -1);
    }

    private void count(Instant due, int change) {
        var name = Long.toString(ShardTables.dueBucket(due));
        slots.put(SlotKind.DUE, name, slots.n(SlotKind.DUE, name) + change, 0);
    }

    void flush(List<CqlChange> changes) {
        var empty = emptied();
        pending.forEach((key, row) -> {
            long bucket = ShardTables.dueBucket(key.due());
            if (!empty.contains(bucket)) {
                var where = List.of(
                        CqlChange.cell("shard", shard),
                        CqlChange.cell("bucket", bucket),
                        CqlChange.cell("second", key.due().getEpochSecond()),
                        CqlChange.cell("nano", key.due().getNano()),
                        CqlChange.cell("kind", key.kind()),
                        CqlChange.cell("id", key.id()));
                changes.add(
                        row.exists()
                                ? CqlChange.insert(
                                        ShardTables.DUE,
                                        where,
                                        row.body() == null ? List.of() : List.of(CqlChange.cell("body", row.body())))
                                : CqlChange.delete(ShardTables.DUE, where));
            }
        });
        empty.forEach(bucket -> changes.add(CqlChange.delete(
                ShardTables.DUE, List.of(CqlChange.cell("shard", shard), CqlChange.cell("bucket", bucket)))));
        pending.clear();
    }

    // An empty bucket is deleted as a whole: one tombstone instead of one for each row.
    private Set<Long> emptied() {
        var empty = pending.keySet().stream()
                .map(key -> ShardTables.dueBucket(key.due()))
                .filter(bucket -> slots.n(SlotKind.DUE, Long.toString(bucket)) <= 0)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        empty.forEach(bucket -> slots.remove(SlotKind.DUE, Long.toString(bucket)));
        return empty;
    }
}
