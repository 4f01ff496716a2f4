/**
 * The log of each shard: claiming an epoch, appending entries, and applying them to the tables. Begin with
 * {@link ShardLog}.
 */
@NullMarked
package kontor.store.cassandra.log;

import org.jspecify.annotations.NullMarked;
