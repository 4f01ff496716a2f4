package kontor.store.cassandra.log;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * The storage under the shards' logs. A request that fails with KON-3502 may have taken effect, and is retried. Any
 * other failure is final.
 */
interface LogStorage {
    /** Reads the owner record from a quorum. A concurrent change may or may not be seen. */
    CompletionStage<Owner> owner(int shard);

    /**
     * Compare-and-set: starts the next epoch if the owner record, including its epoch starts, still equals
     * {@code seen}. Returns whether it succeeded. Linearizable.
     */
    CompletionStage<Boolean> claim(int shard, Owner seen);

    /**
     * Replaces the epoch starts if {@code epoch} is still the shard's epoch, and returns whether it is. The new starts
     * include this epoch's, and omit those that no longer matter. Linearizable.
     */
    CompletionStage<Boolean> open(int shard, long epoch, Map<Long, Long> epochStarts);

    /** Reads the shard's epoch from a quorum. The read begins after this call. */
    CompletionStage<Long> epoch(int shard);

    /** Appends an entry, and completes when a quorum has it. Idempotent. */
    CompletionStage<Void> append(LogEntry entry);

    /** Returns the entries of all epochs after a sequence, ordered by sequence and epoch. */
    CompletionStage<List<LogEntry>> tail(int shard, long after);

    /** Applies an entry's changes to the tables, and completes when a quorum has them. Idempotent. */
    CompletionStage<Void> apply(LogEntry entry);

    /** Returns the checkpoint: at least the entries up to it have been applied. */
    CompletionStage<Checkpoint> checkpoint(int shard);

    /**
     * Stores a checkpoint, and then deletes entries before it. A checkpoint older than the stored one has no effect.
     *
     * @param previous the sequence of the checkpoint before it, whose deletion is repeated: a crash may have prevented that
     */
    CompletionStage<Void> saveCheckpoint(int shard, Checkpoint checkpoint, long previous);

    /**
     * The owner record of a shard.
     *
     * @param epoch the current epoch, or 0 if the shard has never been claimed
     * @param epochStarts the first sequence of each opened epoch that still matters
     */
    record Owner(long epoch, Map<Long, Long> epochStarts) {
        static final Owner NONE = new Owner(0, Map.of());
    }

    /**
     * A place in the log.
     *
     * @param sequence the sequence of an entry
     * @param writeTimestamp the timestamp of that entry's last change, in microseconds since 1970
     */
    record Checkpoint(long sequence, long writeTimestamp) {
        static final Checkpoint START = new Checkpoint(0, 0);
    }
}
