package kontor.store.cassandra;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import kontor.kernel.port.Write;

/**
 * Old messages of a shard are to go with their runs, as far as these ended long enough ago. It goes through the shard's log, so that no run
 * is tried again at the same time.
 *
 * @param shard the shard
 * @param candidates the messages
 * @param before when their runs must have ended
 * @param deleted counts those that go
 */
record PruneRequest(int shard, List<Candidate> candidates, Instant before, AtomicLong deleted) implements Write {
    /** A message and its runs. */
    record Candidate(long position, String type, String source, String id, List<String> runs) {}
}
