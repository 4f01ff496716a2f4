package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import kontor.kernel.message.Ids;
import org.jetbrains.annotations.ApiStatus;

/** The messages that a run has seen: each is taken by one {@code next} at most, also among the branches whose results it has used. */
public final class SeenMessages {
    /**
     * How much later a message may become visible than one that was accepted after it: far more than a write takes, or
     * the clocks of two nodes differ.
     */
    static final Duration MAX_VISIBILITY_DELAY = Duration.ofMinutes(5);

    /** The maximum number of messages that a wait lists because other kinds of waits have taken them. Others match again, and are skipped. */
    private static final int MAX_LISTED = 100;

    /** The member of a branch's result with the messages that it has taken. */
    private static final String TAKEN = "taken";

    private final Map<String, Entry> taken = new LinkedHashMap<>();

    /** The messages that each kind of wait has received, in their order, also those that it has put back. */
    private final Map<String, SequencedMap<String, Instant>> received = new HashMap<>();

    private Set<String> ofParents = Set.of();

    /** A message, and the kind of wait that has received it and all matches before it; that is empty if it is unknown. */
    private record Entry(String id, String type, Instant accepted, String kind) {}

    /** Takes a message; returns false if it was taken before. */
    public boolean take(String message, String type, Instant accepted) {
        return take(new Entry(message, type, accepted, ""));
    }

    private boolean take(Entry entry) {
        if (!entry.kind().isEmpty()) {
            received.computeIfAbsent(entry.kind(), _ -> new LinkedHashMap<>()).put(entry.id(), entry.accepted());
        }
        return taken.putIfAbsent(entry.id(), entry) == null;
    }

    /** Leaves a message that was just taken to later waits. */
    @ApiStatus.Internal
    public void putBack(String message) {
        taken.remove(message);
    }

    @ApiStatus.Internal
    public boolean isTaken(String message) {
        return taken.containsKey(message);
    }

    void beginChild() {
        ofParents = Set.copyOf(taken.keySet());
    }

    /** Adds to the result of a branch the messages that it has taken. */
    public ObjectNode addTo(ObjectNode result) {
        var isGapless = new HashMap<String, Boolean>();
        for (var one : taken.values()) {
            if (!ofParents.contains(one.id())) {
                // The parent does not know the messages that were put back, and must not look past them.
                boolean hasKind = isGapless.computeIfAbsent(
                        one.kind(),
                        kind -> taken.keySet().containsAll(receivedBy(kind).keySet()));
                result.withArrayProperty(TAKEN)
                        .addArray()
                        .add(one.id())
                        .add(one.type())
                        .add(one.accepted().toString())
                        .add(hasKind ? one.kind() : "");
            }
        }
        return result;
    }

    /**
     * Takes the messages of a branch whose result the run uses.
     *
     * @param currentName translates the name of a type, which the branch may know from another release
     */
    public void takeFrom(JsonNode result, UnaryOperator<String> currentName) {
        for (var one : result.path(TAKEN)) {
            take(new Entry(
                    one.get(0).asText(),
                    currentName.apply(one.get(1).asText()),
                    Instant.parse(one.get(2).asText()),
                    one.get(3).asText()));
        }
    }

    private SequencedMap<String, Instant> receivedBy(String kind) {
        return received.getOrDefault(kind, Collections.emptySortedMap());
    }

    /** The time from which messages count for a wait, and those among them that it skips. */
    public record Position(Instant since, Collection<String> seen) {}

    /** One wait. It continues where the run's earlier waits for the same type and conditions have ended. */
    public final class Wait {
        private final String type;
        private final String kind;
        private final Instant start;
        private final Map<String, Instant> passedOver = new LinkedHashMap<>();

        public Wait(String type, Map<String, String> where, Instant start) {
            this.type = type;
            this.kind = Ids.hash(type, where.toString()).substring(0, 12);
            this.start = start;
        }

        /** Takes a message that the wait has received; returns false if it was taken before. */
        public boolean receive(String message, Instant accepted) {
            passOver(message, accepted);
            return take(new Entry(message, type, accepted, kind));
        }

        /** Skips a message that the wait has seen and does not want. */
        public void passOver(String message, Instant accepted) {
            passedOver.put(message, accepted);
        }

        /** A replay does not ask for it, because that would cost every wait a pass over all messages. */
        public Position position() {
            var listed = new LinkedHashMap<String, Instant>();
            var ofType = taken.values().stream()
                    .filter(one -> one.type().equals(type))
                    .toList();
            ofType.subList(Math.max(0, ofType.size() - MAX_LISTED), ofType.size())
                    .forEach(one -> listed.put(one.id(), one.accepted()));
            var own = receivedBy(kind);
            var wanted = new ArrayList<Instant>();
            own.forEach((message, accepted) -> {
                if (isTaken(message)) {
                    listed.put(message, accepted);
                } else if (!passedOver.containsKey(message)) {
                    wanted.add(accepted);
                }
            });
            listed.putAll(passedOver);
            // The wait is stored with each message that it lists, so only a long list is cut by time.
            if (listed.size() <= MAX_LISTED || own.isEmpty()) {
                return new Position(start, listed.keySet());
            }
            wanted.add(own.lastEntry().getValue().minus(MAX_VISIBILITY_DELAY));
            var since = Collections.max(List.of(start, Collections.min(wanted)));
            listed.values().removeIf(at -> at.isBefore(since));
            return new Position(since, listed.keySet());
        }
    }
}
