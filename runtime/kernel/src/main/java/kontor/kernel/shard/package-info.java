/**
 * A shard as a state machine: it accepts messages, and drives runs, the outbox, timers and schedules. Begin with
 * {@link kontor.kernel.shard.ShardMachine} for an overview, or read from the bottom up:
 *
 * <ol>
 *   <li>input and output: {@link kontor.kernel.shard.ShardCommand}, {@link kontor.kernel.shard.ShardEvent},
 *       {@link kontor.kernel.shard.Effect};
 *   <li>the parts, each of which uses only those before it: {@link kontor.kernel.shard.core}, {@link kontor.kernel.shard.log},
 *       {@link kontor.kernel.shard.entities}, {@link kontor.kernel.shard.gates}, {@link kontor.kernel.shard.children},
 *       {@link kontor.kernel.shard.scheduling}, {@link kontor.kernel.shard.messages}, {@link kontor.kernel.shard.lifecycle};
 *   <li>{@link kontor.kernel.shard.ShardMachine}, which builds these parts and gives each command to one, and
 *       {@link kontor.kernel.shard.ShardDriver}, which writes its decisions.
 * </ol>
 */
@PublicApi
@NullMarked
package kontor.kernel.shard;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
