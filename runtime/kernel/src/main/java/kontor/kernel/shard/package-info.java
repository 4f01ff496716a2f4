/**
 * A shard as a state machine: it accepts messages, and drives runs, the outbox, timers and schedules. Begin with
 * {@link kontor.kernel.shard.ShardMachine}; {@link kontor.kernel.shard.RunLifecycle} has a run's life as a table.
 */
@NullMarked
package kontor.kernel.shard;

import org.jspecify.annotations.NullMarked;
