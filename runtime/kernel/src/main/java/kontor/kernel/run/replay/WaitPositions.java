package kontor.kernel.run.replay;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kontor.kernel.message.Ids;
import kontor.kernel.run.Handover;
import kontor.kernel.run.Handover.Floor;
import kontor.kernel.run.Handover.Taken;
import org.jspecify.annotations.Nullable;

/** How far each kind of wait has come, also in a run's predecessors. It lets a continuation forget most of the messages that were taken. */
final class WaitPositions {
    /** A rule that waits for another value each time has ever new kinds. */
    private static final int MAX_KINDS = 50;

    /** For each type, so many messages stay listed although the wait that has taken them is past them. */
    private static final int MAX_PASSED = 20;

    private final SequencedMap<String, Floor> floors = new LinkedHashMap<>();

    /** The floors that this run has reached. They count from its continuation on. */
    private final SequencedMap<String, Floor> reached = new LinkedHashMap<>();

    private final Map<List<String>, Instant> dropped = new LinkedHashMap<>();

    /** Returns the name of a kind of wait. Those of one form have conditions on the same fields, so no message matches two of them. */
    static String kindOf(String type, Map<String, String> where) {
        return Ids.hash(type, where.keySet().toString()).substring(0, 6) + "."
                + Ids.hash(type, where.toString()).substring(0, 12);
    }

    private static String formOf(String kind) {
        return kind.split("\\.", 2)[0];
    }

    void inherit(Handover handover, UnaryOperator<String> currentName) {
        handover.floors().forEach(one -> raise(new Floor(currentName.apply(one.type()), one.kind(), one.at())));
        handover.dropped().forEach(one -> dropped.put(List.of(currentName.apply(one.type()), one.kind()), one.at()));
    }

    /** Lets a kind of wait skip the messages before a time. */
    void raise(Floor floor) {
        floors.putLast(floor.kind(), later(floor, floors.get(floor.kind())));
    }

    /** Notes that a kind of wait has seen all its messages before a time. */
    void reach(Floor floor) {
        reached.putLast(floor.kind(), later(floor, reached.get(floor.kind())));
    }

    List<Floor> reachedAmong(Predicate<String> kinds) {
        return reached.values().stream()
                .filter(floor -> kinds.test(floor.kind()))
                .toList();
    }

    private static Floor later(Floor one, @Nullable Floor other) {
        return other == null || one.at().isAfter(other.at()) ? one : other;
    }

    Instant startOf(String kind, Instant start) {
        return floors.get(kind) instanceof Floor floor && floor.at().isAfter(start) ? floor.at() : start;
    }

    /** Whether a predecessor's wait with other conditions may have taken a message, which is then no longer listed. */
    boolean mayBeTaken(String type, String kind, Instant accepted) {
        return dropped.entrySet().stream()
                .anyMatch(one -> one.getKey().getFirst().equals(type)
                        && !one.getKey().getLast().equals(formOf(kind))
                        && !accepted.isAfter(one.getValue()));
    }

    /**
     * Returns what the continuation has to know.
     *
     * @param firstKept for a kind, the time of the first message that it has left to later waits
     */
    Handover handOver(
            Instant start,
            boolean hasTurn,
            SequencedCollection<Taken> taken,
            Function<String, Optional<Instant>> firstKept) {
        for (var floor : reached.values()) {
            raise(firstKept
                    .apply(floor.kind())
                    .filter(floor.at()::isAfter)
                    .map(at -> new Floor(floor.type(), floor.kind(), at))
                    .orElse(floor));
        }
        while (floors.size() > MAX_KINDS) {
            var oldest = floors.pollFirstEntry().getValue();
            if (dropped.get(List.of(oldest.type(), formOf(oldest.kind()))) instanceof Instant at) {
                drop(oldest.type(), "", Collections.min(List.of(at, oldest.at())));
            }
        }
        var listed = new ArrayList<Taken>();
        var passed = new HashMap<String, Integer>();
        for (var one : taken.reversed()) {
            if (isAhead(one) || passed.merge(one.type(), 1, Integer::sum) <= MAX_PASSED) {
                listed.add(one);
            } else {
                drop(one.type(), floors.containsKey(one.kind()) ? formOf(one.kind()) : "", one.accepted());
            }
        }
        var times = dropped.entrySet().stream()
                .map(one -> new Floor(one.getKey().getFirst(), one.getKey().getLast(), one.getValue()))
                .toList();
        return new Handover(start, hasTurn, List.copyOf(floors.values()), List.copyOf(listed.reversed()), times);
    }

    /** Whether a known kind of wait would find a message again. */
    private boolean isAhead(Taken one) {
        var own = floors.get(one.kind());
        return (own == null ? floors.values().stream() : Stream.of(own))
                .anyMatch(floor ->
                        floor.type().equals(one.type()) && !one.accepted().isBefore(floor.at()));
    }

    private void drop(String type, String form, Instant accepted) {
        dropped.merge(List.of(type, form), accepted, BinaryOperator.maxBy(Comparator.naturalOrder()));
    }
}
