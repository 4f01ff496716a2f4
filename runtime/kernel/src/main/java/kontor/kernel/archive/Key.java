package kontor.kernel.archive;

import java.util.Comparator;
import kontor.kernel.backend.Slot;
import kontor.kernel.shard.ShardSnapshot.Outgoing;

/** Names an {@link Item}. A noun has the name under which the source stores it. */
public sealed interface Key {
    /** The order in which items are put. Messages are also ordered, by {@link Items#ORDER}. */
    Comparator<Key> ORDER =
            Comparator.comparingInt(Key::rank).thenComparing(Key::owner).thenComparingLong(Key::sequence);

    /** An event or a snapshot of the plain journal. */
    record Document(String name, boolean snapshot, long sequence) implements Key {}

    /** The range of a name's events. */
    record Journal(String name) implements Key {}

    /** The numbers of a name's snapshots. */
    record Snapshots(String name) implements Key {}

    /** The tables of all nouns. */
    record Tables() implements Key {
        public static final Tables ALL = new Tables();
    }

    /** A message. */
    record Logged(String source, String id) implements Key {}

    /** A run. */
    record Run(String id) implements Key {}

    /**
     * A slot.
     *
     * @param name its message, run or rule, the name of its row, or the receiver of its envelope
     * @param number its peer, step or sequence
     */
    record Slotted(int shard, Kind kind, String name, long number) implements Key {
        /** The kinds of {@link Slot}. Their names are stored. */
        public enum Kind {
            HEAD,
            LANE,
            POSTED,
            DELAYED,
            WAIT,
            EACH,
            FLOW,
            SCHEDULE
        }

        /** Returns the key of a shard's slot. */
        public static Slotted of(int shard, Slot slot) {
            return switch (slot) {
                case Slot.Head _ -> new Slotted(shard, Kind.HEAD, "", 0);
                case Slot.Lane lane -> new Slotted(shard, Kind.LANE, "", lane.peer());
                case Slot.Posted(Outgoing(int to, long sequence, var _)) ->
                    new Slotted(shard, Kind.POSTED, Integer.toString(to), sequence);
                case Slot.Delayed(var one) ->
                    new Slotted(shard, Kind.DELAYED, one.message().id(), 0);
                case Slot.Wait(var wait) -> new Slotted(shard, Kind.WAIT, wait.run(), wait.step());
                case Slot.Each(var each) -> new Slotted(shard, Kind.EACH, each.run(), each.step());
                case Slot.Flow(var row) -> new Slotted(shard, Kind.FLOW, row.name(), 0);
                case Slot.Schedule(var rule, var _) -> new Slotted(shard, Kind.SCHEDULE, rule, 0);
            };
        }
    }

    /** An event of an entity. */
    record Event(String noun, String id, long version) implements Key {}

    /** The embedding of an entity. */
    record Vector(String noun, String id) implements Key {}

    /** The claim of a unique value. */
    record Claimed(String noun, String field, String value) implements Key {}

    private static int rank(Key key) {
        return switch (key) {
            case Document _ -> 0;
            case Journal _, Snapshots _ -> 1;
            case Tables _ -> 2;
            case Logged _ -> 3;
            case Run _ -> 4;
            case Slotted _ -> 5;
            case Event _ -> 6;
            case Vector _ -> 7;
            case Claimed _ -> 8;
        };
    }

    private static String owner(Key key) {
        return switch (key) {
            case Document document -> document.name();
            case Event event -> event.noun() + " " + event.id();
            default -> "";
        };
    }

    private static long sequence(Key key) {
        return switch (key) {
            case Document document -> document.sequence();
            case Slotted slot -> slot.shard();
            case Event event -> event.version();
            default -> 0;
        };
    }
}
