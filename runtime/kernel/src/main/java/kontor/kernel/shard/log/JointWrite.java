package kontor.kernel.shard.log;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Write;
import kontor.kernel.port.WriteSizes;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;

/**
 * One atomic write of several shards of a node. No other record of these shards is under way beside it.
 *
 * @param segments the decisions in an order in which each follows those that it depends on. Segments with the same shard and sequence are
 *     parts of one record.
 */
public record JointWrite(List<ShardRecord> segments) implements Write {
    private record Key(int shard, long sequence) {}

    /** Returns the records, in the order of their messages. */
    public List<ShardRecord> records() {
        var parts = new LinkedHashMap<Key, List<ShardRecord>>();
        for (var segment : segments) {
            var key = new Key(segment.shard(), segment.sequence());
            var same = parts.computeIfAbsent(key, _ -> new ArrayList<>());
            same.add(segment);
            if (addsMessages(segment.events())) {
                parts.putLast(key, same);
            }
        }
        return parts.values().stream().map(JointWrite::merged).toList();
    }

    private static ShardRecord merged(List<ShardRecord> parts) {
        var events = new ArrayList<ShardEvent>();
        long bytes = 0;
        for (var part : parts) {
            events.addAll(part.events());
            bytes += part.eventBytes();
        }
        var first = parts.getFirst();
        return new ShardRecord(first.shard(), first.sequence(), first.epoch(), events, bytes);
    }

    /** Whether these events take positions in the stream of messages, where an effect must not precede its cause. */
    static boolean addsMessages(List<ShardEvent> events) {
        for (var event : events) {
            if (event instanceof ShardEvent.Accepted
                    || (event instanceof ShardEvent.EntityWritten(var stored)
                            && !stored.caused().isEmpty())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public List<Stored> entities() {
        var entities = new ArrayList<Stored>();
        segments.forEach(segment -> entities.addAll(segment.entities()));
        return entities;
    }

    @Override
    public long estimatedBytes() {
        return segments.stream().mapToLong(WriteSizes::of).sum();
    }
}
