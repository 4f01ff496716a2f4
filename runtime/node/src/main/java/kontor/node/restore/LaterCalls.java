package kontor.node.restore;

import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import kontor.kernel.port.NodePause.Item;
import kontor.node.restore.AbandonedList.Row;
import kontor.store.journal.JournalStore;

/** Finds the calls of further timelines after a restored moment. Timelines share their past, so several may have the same call. */
final class LaterCalls {
    private final JournalStore restored;
    private final Instant moment;
    private final Set<Key> listed = new HashSet<>();

    /** Small, because there is one in memory for each call. */
    private record Key(int runAndTarget, long millis) {
        static Key of(Item item) {
            var time = Objects.requireNonNullElse(item.time(), Instant.EPOCH);
            return new Key(Objects.hash(item.run(), item.target()), time.toEpochMilli());
        }
    }

    LaterCalls(JournalStore restored, Instant moment) {
        this.restored = restored;
        this.moment = moment;
    }

    void listed(Item item) {
        listed.add(Key.of(item));
    }

    /** Passes on what a timeline has done or has listed at its own restore, unless it is listed already. Blocks. */
    void find(JournalStore other, Consumer<Row> found) {
        new OutsideCalls(restored, other, ifNew(found)).compare(null, moment);
        EarlierList.carry(restored, false, other, moment, ifNew(found));
    }

    private Consumer<Row> ifNew(Consumer<Row> found) {
        // Within one source, a run may make two calls in the same millisecond.
        var earlier = Set.copyOf(listed);
        return row -> {
            var key = Key.of(row.item());
            if (key.millis() >= moment.toEpochMilli() && !earlier.contains(key)) {
                found.accept(row);
            }
        };
    }
}
