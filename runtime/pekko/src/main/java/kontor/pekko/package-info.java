/**
 * The actors that carry out the kernel's decisions, on one node or in a cluster: shards, schedulers, rules and entities.
 * Begin with {@link PekkoNode}, then follow a message through the subpackages {@code gateway}, {@code shard}, {@code rule} and {@code entity}.
 */
@PublicApi
@NullMarked
package kontor.pekko;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
