package kontor.kernel.archive;

import java.util.List;
import kontor.kernel.backend.Slot;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.rows.RowAccess;
import kontor.kernel.rows.RowWrite;
import kontor.kernel.rows.WriteConflicts;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardSnapshot.Outgoing;

/** A write that puts an item into the rows of its shard, unless they have it already. */
sealed interface Imported extends RowWrite {
    /** An event of an entity, with its row. */
    record OfEntity(Stored stored) implements Imported {
        @Override
        public <X extends Exception> void apply(RowAccess<X> rows) throws X {
            long version = rows.version(stored.noun(), stored.id());
            if (version < stored.before().version()) {
                throw WriteConflicts.version(
                        stored.noun(), stored.id(), version, stored.event().version());
            }
            if (version == stored.before().version()) {
                rows.putEntity(stored, false);
            }
        }

        @Override
        public long estimatedBytes() {
            return WriteSizes.of(stored);
        }

        @Override
        public List<Stored> entities() {
            return List.of(stored);
        }
    }

    /** A message, at its position in the target. One that is pending there gets its runs. */
    record OfMessage(Item.Logged item, long position) implements Imported {
        @Override
        public <X extends Exception> void apply(RowAccess<X> rows) throws X {
            var message = item.message();
            if (!rows.hasMessage(message.source(), message.id())) {
                rows.addMessageAt(position, message, item.pending(), item.runs());
            } else if (rows.isPending(message.source(), message.id())) {
                if (!item.pending()) {
                    rows.addRuns(message.source(), message.id(), item.runs());
                }
            } else if (item.pending()) {
                throw WriteConflicts.dispatched(message.source(), message.id());
            }
        }

        @Override
        public long estimatedBytes() {
            return item.bytes();
        }

        @Override
        public List<ShardEvent> reads() {
            return List.of(new ShardEvent.Accepted(item.message(), List.of()));
        }
    }

    /** A run, with some of its steps. */
    record OfRun(Item.Run item) implements Imported {
        @Override
        public <X extends Exception> void apply(RowAccess<X> rows) throws X {
            if (!rows.hasRun(item.run().id())) {
                throw WriteConflicts.unknown("run", item.run().id());
            }
            rows.putRun(item.run());
            rows.putSteps(item.run().id(), item.steps());
        }

        @Override
        public long estimatedBytes() {
            return item.bytes();
        }

        @Override
        public List<ShardEvent> reads() {
            return List.of(new ShardEvent.Moved(item.run()));
        }
    }

    /** A slot. A delayed message must be new to the store. */
    record OfSlot(Item.Slotted item) implements Imported {
        @Override
        public <X extends Exception> void apply(RowAccess<X> rows) throws X {
            switch (item.slot()) {
                case Slot.Head head -> rows.putHead(new RowAccess.Head(head.sequence(), 0));
                case Slot.Lane lane -> {
                    rows.putWatermark(lane.peer(), lane.taken());
                    rows.deleteEnvelopes(lane.peer(), lane.sent());
                }
                case Slot.Posted(Outgoing(int to, long sequence, var envelope)) ->
                    rows.putEnvelope(new ShardEvent.Posted(to, sequence, envelope));
                case Slot.Delayed(var delayed) -> rows.putDelayed(delayed.message(), delayed.due());
                case Slot.Wait(var wait) ->
                    rows.putWait(new ShardEvent.Awaiting(
                            wait.run(), wait.step(), wait.type(), wait.equals(), wait.since(), wait.address()));
                case Slot.Each(var each) -> rows.putEach(each.run(), each.step(), each.state());
                case Slot.Flow(var row) -> rows.putFlow(row);
                case Slot.Schedule(var rule, var schedule) -> rows.putSchedule(rule, schedule);
            }
        }

        @Override
        public long estimatedBytes() {
            return item.bytes();
        }
    }

    /** The absence of a slot. */
    record NoSlot(Key.Slotted key) implements Imported {
        @Override
        public <X extends Exception> void apply(RowAccess<X> rows) throws X {
            switch (key.kind()) {
                case DELAYED -> rows.deleteDelayed(key.name());
                case WAIT -> rows.deleteWait(key.name(), (int) key.number());
                case EACH -> rows.deleteEach(key.name(), (int) key.number());
                case FLOW -> rows.deleteFlow(key.name());
                case HEAD, LANE, SCHEDULE, POSTED -> {
                    // An envelope goes with its lane, and the others are never deleted.
                }
            }
        }

        @Override
        public long estimatedBytes() {
            return new Item.Gone(key).bytes();
        }

        @Override
        public List<ShardEvent> reads() {
            return key.kind() == Key.Slotted.Kind.DELAYED ? List.of(new ShardEvent.Undelayed(key.name())) : List.of();
        }
    }
}
