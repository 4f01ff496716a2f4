package kontor.kernel.archive;

import static kontor.kernel.port.Futures.await;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import kontor.kernel.archive.Key.Slotted.Kind;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Message;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Write;
import kontor.kernel.run.RunRecord;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.log.JointWrite;

/** The rows of a store as {@link Item}s: all but those of the plain journal. Calls that read or write block. */
public final class Archive {
    private final Backend backend;
    private final ArchiveRows rows;
    private final Consumer<Collection<NounModel>> adopt;

    /** Creates the archive of a backend, whose tables {@code adopt} migrates. */
    public Archive(Backend backend, ArchiveRows rows, Consumer<Collection<NounModel>> adopt) {
        this.backend = backend;
        this.rows = rows;
        this.adopt = adopt;
    }

    /** Returns a reader, which works whichever nouns are in use, and while nodes write. */
    public ItemReader reader(int shards) {
        return new ItemReader(backend, rows, shards);
    }

    /**
     * Returns a writer, and takes all shards for it.
     *
     * @param declared returns the nouns of the source's newest release, as they are stored
     * @param last the last message that an earlier writer has put
     */
    public ItemWriter writer(int shards, Supplier<Collection<NounModel>> declared, ItemWriter.Renumbered last) {
        return new ItemWriter(backend, rows, own(shards), new ArchivedNouns(declared, adopt), last);
    }

    /** Takes all shards, which applies whatever their logs still hold, and returns their epochs. */
    public List<Long> own(int shards) {
        return await(Parallel.all(IntStream.range(0, shards).boxed().toList(), 16, backend.writes()::own));
    }

    // --- the keys of changes, on a store that has their nouns in use

    public String storedName(String noun) {
        return rows.storedName(noun);
    }

    public Key key(Claim claim) {
        return new Item.Claimed(rows.stored(claim)).key();
    }

    public Key vectorKey(String noun, String id) {
        return new Key.Vector(rows.storedName(noun), id);
    }

    /** Returns the keys of the items that a write may change. */
    public Set<Key> keys(Write write) {
        var keys = new LinkedHashSet<Key>();
        switch (write) {
            case Stored stored -> keys.addAll(keys(stored));
            case ShardRecord record -> {
                keys.add(new Key.Slotted(record.shard(), Kind.HEAD, "", 0));
                record.events().forEach(event -> keys.addAll(keys(record.shard(), event)));
            }
            case JointWrite joint -> joint.segments().forEach(segment -> keys.addAll(keys(segment)));
            default -> throw new IllegalArgumentException("not a write of a shard: " + write.getClass());
        }
        return keys;
    }

    private List<Key> keys(Stored stored) {
        var keys = new ArrayList<Key>();
        keys.add(new Key.Event(
                rows.storedName(stored.noun()), stored.id(), stored.event().version()));
        stored.caused().forEach(caused -> keys.add(key(caused.message())));
        return keys;
    }

    private List<Key> keys(int shard, ShardEvent event) {
        return switch (event) {
            case ShardEvent.EntityWritten(var stored) -> keys(stored);
            case ShardEvent.Accepted(var message, var runs) -> with(key(message), runs);
            case ShardEvent.Dispatched(var source, var id, var runs) -> with(new Key.Logged(source, id), runs);
            case ShardEvent.Moved(var run) -> run(run.id());
            case ShardEvent.Stepped stepped -> run(stepped.run());
            case ShardEvent.Answered answered -> run(answered.run());
            case ShardEvent.Cancelling cancelling -> run(cancelling.run());
            case ShardEvent.Taken taken -> slot(shard, Kind.LANE, "", taken.from());
            case ShardEvent.Delivered delivered -> slot(shard, Kind.LANE, "", delivered.to());
            case ShardEvent.Posted(int to, long sequence, var _) ->
                List.of(
                        new Key.Slotted(shard, Kind.LANE, "", to),
                        new Key.Slotted(shard, Kind.POSTED, Integer.toString(to), sequence));
            case ShardEvent.Delayed(var message, var _) -> slot(shard, Kind.DELAYED, message.id(), 0);
            case ShardEvent.Undelayed(var message) -> slot(shard, Kind.DELAYED, message, 0);
            case ShardEvent.Awaiting wait -> slot(shard, Kind.WAIT, wait.run(), wait.step());
            case ShardEvent.WaitFiled wait -> slot(shard, Kind.WAIT, wait.run(), wait.step());
            case ShardEvent.AwaitingOver wait -> slot(shard, Kind.WAIT, wait.run(), wait.step());
            case ShardEvent.EachMoved each -> slot(shard, Kind.EACH, each.run(), each.step());
            case ShardEvent.FlowMoved flow -> slot(shard, Kind.FLOW, flow.name(), 0);
            case ShardEvent.Ticked tick -> slot(shard, Kind.SCHEDULE, tick.rule(), 0);
            case ShardEvent.Scheduled times -> slot(shard, Kind.SCHEDULE, times.rule(), 0);
            case ShardEvent.Skipped tick -> slot(shard, Kind.SCHEDULE, tick.rule(), 0);
            case ShardEvent.Paused pause -> slot(shard, Kind.SCHEDULE, pause.rule(), 0);
        };
    }

    private static Key key(Message message) {
        return new Key.Logged(message.source(), message.id());
    }

    private static List<Key> with(Key message, List<RunRecord> runs) {
        var keys = new ArrayList<>(List.of(message));
        runs.forEach(run -> keys.add(new Key.Run(run.id())));
        return keys;
    }

    private static List<Key> run(String id) {
        return List.of(new Key.Run(id));
    }

    private static List<Key> slot(int shard, Kind kind, String name, long number) {
        return List.of(new Key.Slotted(shard, kind, name, number));
    }
}
