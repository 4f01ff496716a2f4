/**
 * A shard as a state machine: it accepts messages, and drives runs, the outbox, timers and schedules. Begin with
 * {@link kontor.kernel.shard.ShardMachine} for an overview, or read from the bottom up:
 *
 * <ol>
 *   <li>input and output: {@link kontor.kernel.shard.ShardCommand}, {@link kontor.kernel.shard.ShardEvent},
 *       {@link kontor.kernel.shard.Effect}; a run's life as a table, {@code Transition};
 *   <li>the ways to other shards and to stored runs: {@code Outbox}, {@code PendingReads};
 *   <li>transactions: {@code Participants}, {@code Coordinator};
 *   <li>flow control: {@code PassTable}, {@code Debounces}, {@code Passes}, {@code Batches};
 *   <li>how runs begin: {@code EachSteps}, {@code PageVisits}, {@code Turns}, {@code RunQueue}, {@code TurnOrder},
 *       {@code Dispatcher}, {@code Runs}, {@code Inbox}, {@code Ticks};
 *   <li>how they end and continue: {@code RunCompletion}, {@code Attempts}, {@code SuspendedRuns}, {@code Operations},
 *       {@code HeldRuns}, {@code BatchMembers};
 *   <li>{@link kontor.kernel.shard.ShardMachine}, which builds these parts and gives each command to one, and
 *       {@link kontor.kernel.shard.ShardDriver}, which writes its decisions. {@code WaitSearches} stands in front of it.
 *       During transactions it writes through the node's {@code JointLog}.
 * </ol>
 */
@PublicApi
@NullMarked
package kontor.kernel.shard;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
