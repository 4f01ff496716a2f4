package kontor.store.cassandra.log;

import java.util.List;

/**
 * An entry of a shard's log: all changes of one batch of writes.
 *
 * @param shard the shard
 * @param sequence the entry's number in the shard, from 1 without gaps
 * @param epoch the epoch of the owner that wrote the entry
 * @param writeTimestamp the timestamp of the first change, in microseconds since 1970; each further change adds one
 * @param changes the changes, in order
 */
public record LogEntry(int shard, long sequence, long epoch, long writeTimestamp, List<CqlChange> changes) {
    /** Returns the timestamp of the last change. */
    long lastWriteTimestamp() {
        return writeTimestamp + Math.max(0, changes.size() - 1);
    }
}
