package kontor.store.cassandra.shard;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.port.Write;

/**
 * A request to delete old messages of a shard with their runs, provided that the runs ended long enough ago. It goes
 * through the shard's log, so that no run is retried at the same time.
 *
 * @param shard the shard
 * @param candidates the messages
 * @param before the time before which their runs must have ended
 * @param deleted counts the messages that are deleted
 */
public record PruneRequest(int shard, List<Candidate> candidates, Instant before, AtomicLong deleted) implements Write {
    /** A message and its runs. */
    public record Candidate(long position, String type, String source, String id, List<String> runs) {}
}
