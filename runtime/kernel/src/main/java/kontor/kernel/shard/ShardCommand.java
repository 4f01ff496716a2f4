package kontor.kernel.shard;

import java.time.Instant;
import java.util.List;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Gateway.Effects;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.StepRecord;
import kontor.kernel.run.TransactionMove;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A request to a shard, or something that happens to it. A {@code waiter} identifies the caller; the machine returns it
 * with the answer.
 */
public sealed interface ShardCommand {
    /**
     * Messages from outside that have been validated.
     *
     * @param untilDone whether the answer comes once their runs have ended
     * @param stamp when their batch came, by the logical clock; null for a message on its own
     * @param once whether their ids cannot be submitted again before they are durable, so that the shard need not
     *     remember them
     */
    record Submit(
            List<Message> messages,
            boolean untilDone,
            @Nullable Instant stamp,
            Object waiter,
            boolean once) implements ShardCommand {
        /** Messages that may be submitted again. */
        public Submit(List<Message> messages, boolean untilDone, @Nullable Instant stamp, Object waiter) {
            this(messages, untilDone, stamp, waiter, false);
        }

        /** Messages that the shard stamps. */
        public Submit(List<Message> messages, boolean untilDone, Object waiter) {
            this(messages, untilDone, null, waiter);
        }
    }

    /** Answer with {@link Effect.Operated} once a run has ended. */
    record Watch(String run, Object waiter) implements ShardCommand {}

    /** Stop waiting for runs and answer with their current states. */
    record StopWaiting(Object waiter) implements ShardCommand {}

    /** Envelopes from another shard's outbox, in order of sequence. */
    record Deliver(int from, List<Outgoing> envelopes) implements ShardCommand {}

    /** Another shard has received this shard's envelopes up to a sequence. */
    record Acknowledged(int by, long sequence) implements ShardCommand {}

    /** A second has passed: unacknowledged envelopes and failed reads are repeated, and deferred events are written. */
    record Nudge() implements ShardCommand {}

    /** Messages of this shard that an entity's write has stored as pending. */
    record Caused(List<Message> messages) implements ShardCommand {}

    /** An entity's write takes the next place in the shard's log. */
    record Append(Stored stored) implements ShardCommand {}

    /** Answer with {@link Effect.Synced} once everything that was decided so far is durable. */
    record Sync(Object waiter) implements ShardCommand {}

    /** A run has made progress and waits until that has its place in the log. */
    record Record(String run, long token, Progress progress) implements ShardCommand {}

    /** Like {@link Record}, with a move of the run's transaction. */
    @ApiStatus.Internal
    record Transact(String run, long token, Progress progress, TransactionMove move) implements ShardCommand {}

    /** An entity's reservation takes the next place in the shard's log. */
    @ApiStatus.Internal
    record Reserved(TransactionRow.Reservation reservation) implements ShardCommand {}

    /** An entity has added the change to a reservation that had none. */
    @ApiStatus.Internal
    record Extended(TransactionRow.Reservation reservation) implements ShardCommand {}

    /** An entity has written the change of its reservation. */
    @ApiStatus.Internal
    record Applied(TransactionRow.Reservation reservation) implements ShardCommand {}

    /** A run gives up its thread. */
    record Suspend(String run, long token, Progress progress, Suspension reason) implements ShardCommand {}

    /** A run's attempt has ended. */
    record Finish(String run, long token, Progress progress, End end) implements ShardCommand {}

    /** A cancelled run has stopped at a step. */
    record Cancelled(String run, long token, Progress progress) implements ShardCommand {}

    /** The time of a run or of a delayed message has come. */
    record Woken(Due due) implements ShardCommand {}

    /** A suspended run, as requested by {@link Effect.Load}. */
    record Loaded(@Nullable ActiveRun run) implements ShardCommand {}

    /** The run that {@link Effect.Load} asked for is {@code missing}, or the store has failed. */
    record NotLoaded(String run, boolean missing) implements ShardCommand {}

    /** A delayed message, for an {@link Effect.Load} with its key; null if the store has none. */
    @ApiStatus.Internal
    record DelayedRead(String key, @Nullable Message message) implements ShardCommand {}

    /** The runs of a page, for an {@link Effect.Load} with the page's key. */
    @ApiStatus.Internal
    record RunsOfPage(String key, List<String> runs) implements ShardCommand {}

    /** The next ids of an {@code each}, as requested by {@link Effect.ReadPage}. */
    record PageRead(ActiveRun parent, int step, List<String> ids) implements ShardCommand {}

    /** The store has refused the query of an {@link Effect.ReadPage} for good. */
    record PageRefused(String run, int step, Outcome.Refused refusal) implements ShardCommand {}

    /** A message that a run waits for. */
    record Matched(String run, int step, Message message) implements ShardCommand {}

    /** A manual operation on a run. */
    record OperateRun(
            String run,
            Operation operation,
            @Nullable String by,
            @Nullable Effects effects,
            Object waiter) implements ShardCommand {
        /** An operation without a confirmation. */
        public OperateRun(String run, Operation operation, @Nullable String by, Object waiter) {
            this(run, operation, by, null, waiter);
        }
    }

    /** Like {@link OperateRun}, from a caller that has read the run. That read may be stale, so only the id is used. */
    record Operate(
            ActiveRun run, Operation operation, @Nullable String by, Object waiter) implements ShardCommand {
        /** A request by an unknown caller. */
        public Operate(ActiveRun run, Operation operation, Object waiter) {
            this(run, operation, null, waiter);
        }
    }

    /** The timer of a rule's schedule has fired. */
    record TickDue(String rule) implements ShardCommand {}

    /** The time of an {@link Effect.GateTimer} has come. */
    record GatesDue() implements ShardCommand {}

    /** The answer to {@link Effect.FindTick}. */
    record TickFound(Effect.FindTick asked, boolean found) implements ShardCommand {}

    /** The answer to {@link Effect.FindWaits}. */
    @ApiStatus.Internal
    record WaitsFound(Effect.FindWaits asked, List<Store.Waiting> waits) implements ShardCommand {}

    /** A long step has saved its progress. Its run goes on without an answer. */
    @ApiStatus.Internal
    record Saved(String run, long token, StepRecord step) implements ShardCommand {}

    /** Run a schedule's rule for one of its past times, unless that has had a run. */
    @ApiStatus.Internal
    record Backfill(String rule, Instant tick, @Nullable String by, Object waiter) implements ShardCommand {}

    /** Run a schedule's rule now. */
    record TickNow(String rule, @Nullable String by, Object waiter) implements ShardCommand {
        /** A request by an unknown caller. */
        public TickNow(String rule, Object waiter) {
            this(rule, null, waiter);
        }
    }

    /** Pause or resume a schedule. */
    record Pause(String rule, boolean paused, @Nullable String by, Object waiter) implements ShardCommand {
        /** A request by an unknown caller. */
        public Pause(String rule, boolean paused, Object waiter) {
            this(rule, paused, null, waiter);
        }
    }
}
