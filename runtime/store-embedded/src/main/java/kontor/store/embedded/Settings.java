package kontor.store.embedded;

import java.time.Duration;

/**
 * The limits and tuning of an embedded store; {@link #standard()} suits a node.
 *
 * @param readers the number of reader threads, each with its own connection
 * @param queueBytes the maximum bytes of pending writes; beyond it writes are refused with KON-3503
 * @param batchBytes the maximum bytes of writes in one log entry
 * @param cacheBytes the page cache of the writer's connection; each reader gets an eighth as much
 * @param mappedBytes how much of the file is memory-mapped; a bad sector there ends the process instead of failing a read
 * @param checkpointPages the length of the write-ahead log at which it is checkpointed and restarted
 * @param readLimit the timeout of a read, which would otherwise keep the write-ahead log from being restarted
 * @param checkBytes the size up to which the whole database file is checked when it is opened
 * @param acceptLoss whether to open a store that has lost acknowledged writes, and continue without them
 */
public record Settings(
        int readers,
        long queueBytes,
        long batchBytes,
        long cacheBytes,
        long mappedBytes,
        int checkpointPages,
        Duration readLimit,
        long checkBytes,
        boolean acceptLoss) {
    private static final long MIB = 1024 * 1024;

    /** Returns the default settings of a node. */
    public static Settings standard() {
        return new Settings(4, 64 * MIB, 8 * MIB, 128 * MIB, 0, 16_384, Duration.ofSeconds(30), 64 * MIB, false);
    }

    /** Returns these settings with {@code acceptLoss} set. */
    public Settings acceptingLoss() {
        return new Settings(
                readers, queueBytes, batchBytes, cacheBytes, mappedBytes, checkpointPages, readLimit, checkBytes, true);
    }

    /** Returns these settings with another limit on pending writes. */
    public Settings withQueueBytes(long bytes) {
        return new Settings(
                readers,
                bytes,
                batchBytes,
                cacheBytes,
                mappedBytes,
                checkpointPages,
                readLimit,
                checkBytes,
                acceptLoss);
    }
}
