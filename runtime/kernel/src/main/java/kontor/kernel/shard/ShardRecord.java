package kontor.kernel.shard;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.port.Write;

/**
 * One atomic write of a shard: everything that the shard and its entities have decided since the previous record.
 *
 * @param shard the shard
 * @param sequence the record's number in the shard, from 1 without a gap
 * @param epoch the owner's epoch
 * @param events its events, in order
 */
public record ShardRecord(int shard, long sequence, long epoch, List<ShardEvent> events) implements Write {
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
