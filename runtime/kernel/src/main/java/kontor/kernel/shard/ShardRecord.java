package kontor.kernel.shard;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Write;
import kontor.kernel.port.WriteSizes;

/**
 * One atomic write of a shard: everything that the shard and its entities have decided since the previous record.
 *
 * @param shard the shard
 * @param sequence the record's number in the shard, from 1 without a gap
 * @param epoch the owner's epoch
 * @param events its events, in order
 * @param eventBytes their {@linkplain WriteSizes size}, which the shard has counted while it decided them
 */
public record ShardRecord(int shard, long sequence, long epoch, List<ShardEvent> events, long eventBytes)
        implements Write {
    /** Creates a record, and counts its bytes. */
    public ShardRecord(int shard, long sequence, long epoch, List<ShardEvent> events) {
        this(
                shard,
                sequence,
                epoch,
                events,
                events.stream().mapToLong(WriteSizes::event).sum());
    }

    /** The writes of entities in it, in order. */
    public List<Stored> entities() {
        var entities = new ArrayList<Stored>();
        for (var event : events) {
            if (event instanceof ShardEvent.EntityWritten(var stored)) {
                entities.add(stored);
            }
        }
        return entities;
    }
}
