package kontor.kernel.run.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.UnaryOperator;
import kontor.kernel.message.Message;
import kontor.kernel.run.Handover;
import kontor.kernel.run.Handover.Floor;
import kontor.kernel.run.Handover.Taken;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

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

    /** The member with the times up to which its waits have read, which a continuation of its parent needs. */
    private static final String REACHED = "reached";

    private final SequencedMap<String, Taken> taken = new LinkedHashMap<>();

    /** The messages that each kind of wait has received, in their order, also those that it has put back. */
    private final Map<String, SequencedMap<String, Instant>> received = new HashMap<>();

    private Set<String> ofParents = Set.of();

    private final WaitPositions positions = new WaitPositions();
    private @Nullable Instant inheritedStart;
    private @Nullable Receipts receipts;

    /** Sees the id of each message that a wait or a branch takes, or puts back. */
    interface Receipts {
        void taken(String message);

        void putBack(String message);
    }

    void observe(Receipts observer) {
        receipts = observer;
    }

    void inherit(Handover handover, UnaryOperator<String> currentName) {
        inheritedStart = handover.start();
        positions.inherit(handover, currentName);
        handover.taken()
                .forEach(one -> taken.put(
                        one.id(), new Taken(one.id(), currentName.apply(one.type()), one.accepted(), one.kind())));
    }

    /** Returns the time from which messages count for a run with this message. */
    Instant startOf(Message own) {
        return Objects.requireNonNullElse(inheritedStart, own.accepted());
    }

    /** Returns what the continuation of a run with this message has to know. */
    @ApiStatus.Internal
    public Handover handOver(Message own, boolean hasTurn) {
        return positions.handOver(
                startOf(own),
                hasTurn,
                taken.sequencedValues(),
                kind -> receivedBy(kind).entrySet().stream()
                        .filter(one -> !isTaken(one.getKey()))
                        .map(Map.Entry::getValue)
                        .min(Comparator.naturalOrder()));
    }

    /** Takes a message; returns false if it was taken before. */
    public boolean take(String message, String type, Instant accepted) {
        return take(new Taken(message, type, accepted, ""));
    }

    private boolean take(Taken entry) {
        if (!entry.kind().isEmpty()) {
            received.computeIfAbsent(entry.kind(), _ -> new LinkedHashMap<>()).put(entry.id(), entry.accepted());
        }
        boolean isNew = taken.putIfAbsent(entry.id(), entry) == null;
        if (isNew && receipts != null) {
            receipts.taken(entry.id());
        }
        return isNew;
    }

    /** Leaves a message that was just taken to later waits. */
    @ApiStatus.Internal
    public void putBack(String message) {
        taken.remove(message);
        if (receipts != null) {
            receipts.putBack(message);
        }
    }

    @ApiStatus.Internal
    public boolean isTaken(String message) {
        return taken.containsKey(message);
    }

    @ApiStatus.Internal
    public Set<String> takenSoFar() {
        return Set.copyOf(taken.keySet());
    }

    void beginChild() {
        ofParents = takenSoFar();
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
        positions
                .reachedAmong(kind -> isGapless.getOrDefault(kind, false))
                .forEach(floor -> result.withArrayProperty(REACHED)
                        .addArray()
                        .add(floor.type())
                        .add(floor.kind())
                        .add(floor.at().toString()));
        return result;
    }

    /**
     * Takes the messages of a branch whose result the run uses.
     *
     * @param currentName translates the name of a type, which the branch may know from another release
     */
    public void takeFrom(JsonNode result, UnaryOperator<String> currentName) {
        for (var one : result.path(TAKEN)) {
            take(new Taken(
                    one.get(0).asText(),
                    currentName.apply(one.get(1).asText()),
                    Instant.parse(one.get(2).asText()),
                    one.get(3).asText()));
        }
        for (var one : result.path(REACHED)) {
            positions.reach(new Floor(
                    currentName.apply(one.get(0).asText()),
                    one.get(1).asText(),
                    Instant.parse(one.get(2).asText())));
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
        private final boolean isInOrder;
        private final Map<String, Instant> passedOver = new LinkedHashMap<>();

        public Wait(String type, Map<String, String> where, Instant start) {
            this(type, WaitPositions.kindOf(type, where), start, false);
        }

        /** With {@code isInOrder}, its messages are stamped in the order in which they become visible. */
        Wait(String type, String kind, Instant start, boolean isInOrder) {
            this.type = type;
            this.kind = kind;
            this.start = start;
            this.isInOrder = isInOrder;
        }

        /** Skips the messages before a time, in this and all later waits of its kind. */
        @ApiStatus.Internal
        public void skipBefore(Instant time) {
            positions.raise(new Floor(type, kind, time));
        }

        /** Notes that its step has ended, and that no further message had come for it by this time. */
        @ApiStatus.Internal
        public void endedAt(Instant time) {
            positions.reach(new Floor(type, kind, time.minus(MAX_VISIBILITY_DELAY)));
        }

        /** Takes a message that the wait has received; returns false if it was taken before. */
        public boolean receive(String message, Instant accepted) {
            if (!isTaken(message) && positions.mayBeTaken(type, kind, accepted)) {
                throw new KontorException(
                        Code.INVALID_CONTINUATION,
                        "the wait for " + type + " has found the message " + message
                                + ", which a wait with other conditions may have received several continuations ago."
                                + " Wait for this type with conditions on the same fields each time, and move the others into a predicate");
            }
            if (isInOrder) {
                positions.reach(new Floor(type, kind, accepted));
            }
            passOver(message, accepted);
            return take(new Taken(message, type, accepted, kind));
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
            ofType.stream().filter(one -> one.kind().equals(kind)).forEach(one -> listed.put(one.id(), one.accepted()));
            var first = positions.startOf(kind, start);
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
            boolean isExact = isInOrder && inheritedStart != null;
            boolean isCut = !own.isEmpty() && (isExact || listed.size() > MAX_LISTED);
            wanted.add(
                    isCut ? own.lastEntry().getValue().minus(isExact ? Duration.ZERO : MAX_VISIBILITY_DELAY) : first);
            var since = isCut ? Collections.max(List.of(first, Collections.min(wanted))) : first;
            listed.values().removeIf(at -> since.isAfter(start) && at.isBefore(since));
            return new Position(since, listed.keySet());
        }
    }
}
