/**
 * The tables of shards, messages and runs, and how a shard's owner turns its records into changes of their rows. Begin
 * with {@link ShardPlans}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.cassandra.shard;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
