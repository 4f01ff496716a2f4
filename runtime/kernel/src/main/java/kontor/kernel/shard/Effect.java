package kontor.kernel.shard;

import java.time.Instant;
import java.util.List;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.message.EntityVersion;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunState;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.sdk.KontorException;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * An action that a shard's host must carry out. An effect waits until the decisions before it are durable, unless it
 * stays {@link Inside}.
 */
public sealed interface Effect {
    /** An effect on the shard's own runs. It needs no disk: these runs end with the incarnation that loses a decision. */
    sealed interface Inside extends Effect {}

    /** Tell a waiter of the {@link Incarnation} that the log is durable up to here. */
    record Synced(Object waiter) implements Effect {}

    /** Start a run's body. */
    record Start(Ticket ticket, long token) implements Inside {}

    /** Let a run continue: its progress has its place in the log. */
    record Recorded(String run, long token) implements Inside {}

    /** Give a run the answer to its command. */
    record Replied(String run, int step, Outcome outcome) implements Inside {}

    /** Tell a run that it is cancelled: it stops at its next step. */
    record RequestCancel(String run) implements Inside {}

    /** Tell a run that it is cancelled and compensates: it finishes its step, and begins no other effect. */
    record RequestStop(String run) implements Inside {}

    /** Forget a run's thread. */
    record Abandon(String run, long token) implements Inside {}

    /** Like {@link Load}, for a run of which the store has every change already. */
    record LoadNow(String run) implements Inside {}

    /** Tell a reserved entity to write its change, with an event that names {@code next}. */
    @ApiStatus.Internal
    record Apply(TransactionRow.Reservation reservation, EntityVersion next) implements Inside {}

    /** Tell a reserved entity that time has passed, so that it sends back the transactions that have waited too long. */
    @ApiStatus.Internal
    record Remind(EntityVersion entity) implements Inside {}

    /** End a reservation in the {@link Incarnation}, and then tell its entity. */
    @ApiStatus.Internal
    record Unreserve(TransactionRow.Reservation reservation) implements Inside {}

    /** Answer the caller that submitted messages. */
    record Submitted(Object waiter, List<Result> results) implements Effect {}

    /** Answer the caller that operated on a run or a schedule. */
    record Operated(
            Object waiter,
            @Nullable RunState state,
            @Nullable KontorException refused) implements Effect {
        /** The answer to a request about a schedule, or to a {@link ShardCommand.Watch}. */
        @ApiStatus.Internal
        public static Operated done(Object waiter) {
            return new Operated(waiter, null, null);
        }

        /** The answer to an operation that has left its run in this state. */
        @ApiStatus.Internal
        public static Operated done(Object waiter, RunState state) {
            return new Operated(waiter, state, null);
        }

        @ApiStatus.Internal
        public static Operated refusal(Object waiter, KontorException reason) {
            return new Operated(waiter, null, reason);
        }
    }

    /** Send envelopes to another shard. */
    record Post(int to, List<Outgoing> envelopes) implements Effect {}

    /** Tell another shard up to which sequence its envelopes have been received. */
    record Acknowledge(int to, long sequence) implements Effect {}

    /** Set a timer. A time beyond the horizon may be dropped, because the store has it. */
    record Timer(Due due) implements Effect {}

    /** Set the timer of a rule's schedule. */
    record TickTimer(String rule, Instant at) implements Effect {}

    /**
     * Reports ticks that will never run, because only the latest of the missed ones does.
     *
     * @param count at most {@link #MOST}
     */
    @ApiStatus.Internal
    record TicksMissed(String rule, Instant first, Instant latest, int count) implements Effect {
        /** Counting ends here, because it holds up the shard. */
        public static final int MOST = 1_000;
    }

    /** Set the timer of the shard's gates, in place of an earlier one. */
    record GateTimer(Instant at) implements Effect {}

    /**
     * Check whether a tick has already run: the clock has reached it a second time. {@code number} distinguishes two
     * such lookups.
     */
    record FindTick(String rule, Instant tick, long number) implements Effect {}

    /** Read the waits that a message may end. */
    @ApiStatus.Internal
    record FindWaits(String source, String id) implements Effect {}

    /** Read a suspended run from the store. */
    record Load(String run) implements Effect {}

    /** Read a suspended run and the next ids of its {@code each} from the store. */
    record ReadPage(String run, int step, EachState state, int size) implements Effect {}

    /** Look for a message that arrived before the wait was written. It times out at {@code until}, if that is known. */
    record Search(Waiting waiting, @Nullable Instant until) implements Effect {
        public Search(Waiting waiting) {
            this(waiting, null);
        }
    }

    /** Tell listeners about a message, and look for runs that wait for it. */
    record Announce(Message message) implements Effect {}

    /** The result of submitting a message. */
    sealed interface Result {
        Message message();

        /** The message was accepted. {@code answer} is the answering rule's outcome, if its run has ended. */
        record Taken(
                Message message,
                boolean done,
                List<RunView> runs,
                @Nullable Outcome answer) implements Result {}

        /** The message was accepted earlier; the store has the details. */
        record Duplicate(Message message) implements Result {}

        /** A different message has the same identity. */
        record Conflict(Message message) implements Result {}

        /** The shard is full. */
        record Full(Message message, @Nullable String reason) implements Result {
            /** A refusal that gives no reason. */
            public Full(Message message) {
                this(message, null);
            }
        }
    }
}
