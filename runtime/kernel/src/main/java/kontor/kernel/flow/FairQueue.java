package kontor.kernel.flow;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The entries that wait at a gate: higher priorities first, then one of each lane in each round, then by arrival. */
final class FairQueue {
    private static final Comparator<Place> ORDER = Comparator.comparingInt(Place::priority)
            .reversed()
            .thenComparingLong(Place::round)
            .thenComparingLong(Place::number);

    private final TreeMap<Place, GateEntry> entries = new TreeMap<>(ORDER);
    private final Map<Lane, Tail> lanes = new HashMap<>();

    private record Place(int priority, long round, long number) {}

    private record Lane(String name, int priority) {}

    private record Tail(long round, int entries) {}

    /** The round for a new request. It never joins the round being served, or a stream of new lanes would starve the others. */
    long roundFor(GateRequest request) {
        var first = entries.ceilingKey(new Place(request.priority(), Long.MIN_VALUE, 0));
        long served = first == null || first.priority() != request.priority() ? 0 : first.round();
        var tail = lanes.get(lane(request));
        return Math.max(served, tail == null ? 0 : tail.round()) + 1;
    }

    void add(GateEntry entry) {
        entries.put(place(entry), entry);
        lanes.merge(
                lane(entry.request()),
                new Tail(entry.round(), 1),
                (old, added) -> new Tail(Math.max(old.round(), added.round()), old.entries() + 1));
    }

    void remove(GateEntry entry) {
        entries.remove(place(entry));
        lanes.computeIfPresent(
                lane(entry.request()),
                (_, old) -> old.entries() == 1 ? null : new Tail(old.round(), old.entries() - 1));
    }

    @Nullable
    GateEntry first() {
        var first = entries.firstEntry();
        return first == null ? null : first.getValue();
    }

    int size() {
        return entries.size();
    }

    private static Place place(GateEntry entry) {
        return new Place(entry.request().priority(), entry.round(), entry.number());
    }

    private static Lane lane(GateRequest request) {
        return new Lane(request.lane(), request.priority());
    }
}
