package kontor.kernel.archive;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import kontor.kernel.backend.Slot;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.message.Message;
import kontor.kernel.model.Sizes;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.shard.ShardEvent;
import org.jspecify.annotations.Nullable;

/**
 * A piece of a store, as it is stored: personal values stay sealed. It has nothing that a store derives or that only one store
 * understands, so no rows of entities, no indexes, no counts and no epochs.
 */
public sealed interface Item {
    Key key();

    /** A serialized value of the plain journal. */
    @SuppressWarnings("ArrayRecordComponent")
    record Packed(int serializer, String manifest, byte[] bytes) {}

    /** An event or a snapshot of the plain journal. */
    record Document(
            String name,
            boolean snapshot,
            long sequence,
            long time,
            String writer,
            String manifest,
            Packed payload,
            @Nullable Packed meta)
            implements Item {
        @Override
        public Key key() {
            return new Key.Document(name, snapshot, sequence);
        }
    }

    /** The highest number that an event of a name has had, and the number up to which its events are deleted. */
    record Journal(String name, long highest, long deleted) implements Item {
        @Override
        public Key key() {
            return new Key.Journal(name);
        }
    }

    /** The numbers of a name's snapshots. Any others are deleted. */
    record Snapshots(String name, List<Long> numbers) implements Item {
        @Override
        public Key key() {
            return new Key.Snapshots(name);
        }
    }

    /** A noun that has a table, and the fields that have ever had a column in it. */
    record Table(String noun, List<String> fields) implements Item {
        @Override
        public Key key() {
            return Key.Tables.ALL;
        }
    }

    /**
     * A message of the log.
     *
     * @param position its position in the source
     * @param pending whether it waits for its runs
     * @param runs its runs in order, without their results and errors; each follows as a {@link Run}
     */
    record Logged(int shard, long position, Message message, boolean pending, List<RunRecord> runs) implements Item {
        public Logged {
            runs = runs.stream()
                    .map(run -> run.with(run.state(), run.endedAt(), run.wakeAt(), null, null))
                    .toList();
        }

        @Override
        public Key key() {
            return new Key.Logged(message.source(), message.id());
        }
    }

    /** A run with its steps. */
    record Run(RunRecord run, List<StepRecord> steps) implements Item {
        // JSON does not distinguish a missing result from a null one.
        @JsonCreator
        static Run read(
                @JsonProperty("run") RunRecord run,
                @JsonProperty("steps") List<StepRecord> steps,
                @JsonProperty("hasResult") boolean hasResult) {
            return new Run(
                    hasResult ? run : run.with(run.state(), run.endedAt(), run.wakeAt(), run.error(), null), steps);
        }

        @JsonProperty("hasResult")
        boolean hasResult() {
            return run.result() != null;
        }

        @Override
        public Key key() {
            return new Key.Run(run.id());
        }
    }

    /** A slot. A head has the epoch 0, and a lane has sent exactly the envelopes that are delivered. */
    record Slotted(int shard, Slot slot) implements Item {
        @Override
        public Key key() {
            return Key.Slotted.of(shard, slot);
        }
    }

    /** An event of an entity. The entity's row is the fold of its events. */
    record Event(String noun, String id, EntityEvent event) implements Item {
        @Override
        public Key key() {
            return new Key.Event(noun, id, event.version());
        }
    }

    /** The embedding of an entity at a version. Only its direction counts; it is empty if it has none. */
    @SuppressWarnings("ArrayRecordComponent")
    record Vector(String noun, String id, long version, float[] vector) implements Item {
        @Override
        public Key key() {
            return new Key.Vector(noun, id);
        }
    }

    /** The claim of a unique value. Its version has no epoch. */
    record Claimed(Claim claim) implements Item {
        @Override
        public Key key() {
            return new Key.Claimed(claim.noun(), claim.field(), claim.value());
        }
    }

    /** The absence of an item. */
    record Gone(Key key) implements Item {}

    /** Estimates the item's size, without serializing it. */
    default long bytes() {
        int small = 500;
        return small
                + switch (this) {
                    case Document document -> document.payload().bytes().length;
                    case Logged logged -> WriteSizes.event(new ShardEvent.Accepted(logged.message(), logged.runs()));
                    case Run(var run, var steps) ->
                        WriteSizes.event(new ShardEvent.Moved(run))
                                + WriteSizes.event(new ShardEvent.Stepped(run.id(), steps));
                    case Slotted(int _, Slot.Posted(var posted)) -> WriteSizes.envelope(posted.envelope());
                    case Slotted(int _, Slot.Delayed(var delayed)) -> WriteSizes.message(delayed.message());
                    case Slotted(int _, Slot.Wait(var wait)) -> WriteSizes.waitFor(wait.equals());
                    case Slotted(int _, Slot.Each(var each)) ->
                        Sizes.of(each.state().where());
                    case Slotted(int _, Slot.Flow(var row)) ->
                        WriteSizes.event(new ShardEvent.FlowMoved(row.name(), row));
                    case Event event -> Sizes.of(event.event().change());
                    case Vector vector -> (long) Float.BYTES * vector.vector().length;
                    case Journal _, Snapshots _, Table _, Slotted _, Claimed _, Gone _ -> 0;
                };
    }
}
