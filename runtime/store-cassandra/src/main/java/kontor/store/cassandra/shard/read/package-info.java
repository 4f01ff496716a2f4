/**
 * Reads the tables of shards, messages and runs: for recovery, for lists, and to find the messages to prune. Begin with
 * {@link ShardReads}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.cassandra.shard.read;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
