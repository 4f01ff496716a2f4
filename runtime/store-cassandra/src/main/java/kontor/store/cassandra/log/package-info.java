/**
 * The log of each shard: claiming an epoch, appending entries, and applying them to the tables. Begin with
 * {@link ShardLog}.
 */
@ApiStatus.Internal
@NullMarked
package kontor.store.cassandra.log;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
