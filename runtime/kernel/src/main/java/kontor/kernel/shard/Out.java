package kontor.kernel.shard;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import kontor.kernel.Limits;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Message;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.log.Urgency;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The decisions of a shard in one batch: events to be made durable, then effects. */
public final class Out {
    private final List<ShardEvent> events;
    private final List<Effect> effects;
    private final List<Over> over;

    private final Deque<Out> earlier = new ArrayDeque<>(0);
    private final boolean split;
    private final Urgency urgency = new Urgency();
    private long bytes;

    /** The events before these decisions that are not durable yet; null if they are unknown. */
    private @Nullable List<ShardEvent> underWay;
    /** None of the effects before this index stays inside the shard. */
    private int sorted;

    /** Creates decisions that become one record, whatever their size. */
    public Out() {
        this(false);
    }

    /** With {@code split}, the decisions are taken {@linkplain #takeRecord() record by record}. */
    Out(boolean split) {
        this(split, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    private Out(boolean split, List<ShardEvent> events, List<Effect> effects, List<Over> over) {
        this.split = split;
        this.events = events;
        this.effects = effects;
        this.over = over;
    }

    /** Returns decisions that are only these effects, and take no more. */
    static Out of(List<Effect> effects) {
        return new Out(false, List.of(), effects, List.of());
    }

    /** A run that has ended, and its message. */
    public record Over(RunRecord run, Message message) {}

    @ApiStatus.Internal
    public void over(RunRecord run, Message message) {
        over.add(new Over(run, message));
    }

    /** Returns the runs that have ended, for traces. */
    public List<Over> over() {
        return over;
    }

    @ApiStatus.Internal
    public void event(ShardEvent event) {
        events.add(event);
        bytes += WriteSizes.event(event);
    }

    void entity(Stored stored) {
        var event = new ShardEvent.EntityWritten(stored);
        long size = WriteSizes.event(event);
        // The largest write of an entity needs a record of its own.
        if (split && size > Limits.RECORD && !events.isEmpty()) {
            earlier.add(drain());
        }
        events.add(event);
        bytes += size;
        urgency.runContinues();
    }

    @ApiStatus.Internal
    public void effect(Effect effect) {
        effects.add(effect);
        urgency.note(effect);
    }

    @ApiStatus.Internal
    public Urgency urgency() {
        return urgency;
    }

    /** Notes the events that are on their way to the store. All decisions before them are durable. */
    void follow(@Nullable List<ShardEvent> writing) {
        underWay = writing;
    }

    /** Whether the store may lack a change of this run. */
    @ApiStatus.Internal
    public boolean mayChange(String run) {
        return underWay == null
                || !earlier.isEmpty()
                || Stream.concat(underWay.stream(), events.stream()).anyMatch(event -> changes(event, run));
    }

    // An event that is not listed may change any run.
    private static boolean changes(ShardEvent event, String run) {
        return switch (event) {
            case ShardEvent.FlowMoved _,
                    ShardEvent.Taken _,
                    ShardEvent.Posted _,
                    ShardEvent.Delivered _,
                    ShardEvent.EntityWritten _ -> false;
            case ShardEvent.Accepted accepted ->
                accepted.runs().stream().anyMatch(one -> one.id().equals(run));
            case ShardEvent.Moved moved -> moved.run().id().equals(run);
            case ShardEvent.Stepped stepped -> stepped.run().equals(run);
            default -> true;
        };
    }

    /** Moves the effects that stay inside the shard, in their order. */
    void moveInside(List<Effect> into) {
        earlier.forEach(record -> record.moveInside(into));
        for (int i = sorted; i < effects.size(); i++) {
            var effect = effects.get(i);
            if (effect instanceof Effect.Inside) {
                into.add(effect);
            } else {
                effects.set(sorted++, effect);
            }
        }
        effects.subList(sorted, effects.size()).clear();
    }

    /** Removes the effects that pass a test, which sees each once and in order. */
    @ApiStatus.Internal
    public void removeEffects(Predicate<Effect> test) {
        effects.removeIf(test);
        sorted = 0;
    }

    public List<ShardEvent> events() {
        return events;
    }

    public List<Effect> effects() {
        return effects;
    }

    /** The size of {@link #events()}. */
    long bytes() {
        return bytes;
    }

    /** Whether the next {@link #boundary()} begins another record. */
    @ApiStatus.Internal
    public boolean isFull() {
        return bytes >= Limits.RECORD;
    }

    /** Marks a place between two decisions: a shard that recovers from the events up to here is consistent. */
    @ApiStatus.Internal
    public void boundary() {
        if (split && isFull()) {
            earlier.add(drain());
        }
    }

    /** Takes the oldest decisions, as many as fit one record. */
    Out takeRecord() {
        return earlier.isEmpty() ? drain() : earlier.remove();
    }

    boolean isEmpty() {
        return earlier.isEmpty() && events.isEmpty() && effects.isEmpty();
    }

    /** How many full records wait. */
    int fullRecords() {
        return earlier.size();
    }

    private Out drain() {
        var taken = new Out(false, new ArrayList<>(events), new ArrayList<>(effects), new ArrayList<>(over));
        events.clear();
        effects.clear();
        over.clear();
        taken.bytes = bytes;
        bytes = 0;
        taken.sorted = sorted;
        sorted = 0;
        return taken;
    }
}
