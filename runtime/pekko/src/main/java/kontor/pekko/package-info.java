/**
 * The actors that carry out the kernel's decisions, on one node or in a cluster: shards, schedulers and entities, with runs on
 * virtual threads. Begin with {@link PekkoNode}, then follow a message from {@code Submissions} to {@code ShardActor}.
 */
@PublicApi
@NullMarked
package kontor.pekko;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
