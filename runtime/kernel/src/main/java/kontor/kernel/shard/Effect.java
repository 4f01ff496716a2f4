package kontor.kernel.shard;

import java.time.Instant;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.RunState;
import kontor.kernel.run.Ticket;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** What a shard wants done. An effect waits until the decisions before it are durable, unless it stays {@link Inside}. */
public sealed interface Effect {
    /** An effect on the shard's own runs. It needs no disk: these runs end with the incarnation that loses a decision. */
    sealed interface Inside extends Effect {}

    /** Tell a waiter of the {@link Incarnation} that the log is durable up to here. */
    record Synced(Object waiter) implements Effect {}

    /** Start a run's body. */
    record Start(Ticket ticket, long token) implements Inside {}

    /** Let a run go on: its progress has its place in the log. */
    record Recorded(String run, long token) implements Inside {}

    /** Give a run the answer to its command. */
    record Replied(String run, int step, Outcome outcome) implements Inside {}

    /** Tell a run that it is cancelled: it stops at its next step. */
    record RequestCancel(String run) implements Inside {}

    /** Forget a run's thread. */
    record Abandon(String run, long token) implements Inside {}

    /** Answer whoever submitted messages. */
    record Submitted(Object waiter, List<Result> results) implements Effect {}

    /** Answer whoever operated a run or a schedule. */
    record Operated(
            Object waiter,
            @Nullable RunState state,
            @Nullable KontorException refused) implements Effect {
        /** The answer to a request about a schedule, or to a {@link ShardCommand.Watch}. */
        static Operated done(Object waiter) {
            return new Operated(waiter, null, null);
        }

        /** The answer to an operation that has left its run in this state. */
        static Operated done(Object waiter, RunState state) {
            return new Operated(waiter, state, null);
        }

        static Operated refusal(Object waiter, KontorException reason) {
            return new Operated(waiter, null, reason);
        }
    }

    /** Send envelopes to another shard. */
    record Post(int to, List<Outgoing> envelopes) implements Effect {}

    /** Tell another shard how far its envelopes have been taken. */
    record Acknowledge(int to, long sequence) implements Effect {}

    /** Come back at a time; times beyond the horizon may be dropped, the store has them. */
    record Timer(Due due) implements Effect {}

    /** Come back for a rule's schedule at a time. */
    record TickTimer(String rule, Instant at) implements Effect {}

    /** Look whether a tick has run before: the clock has come to it a second time. {@code number} tells two such questions apart. */
    record FindTick(String rule, Instant tick, long number) implements Effect {}

    /** Read a parked run from the store. */
    record Load(String run) implements Effect {}

    /** Read a parked run and the next ids of its {@code each} from the store. */
    record ReadPage(String run, int step, EachState state, int size) implements Effect {}

    /** Look for a message that arrived before the wait was written. */
    record Search(Waiting waiting) implements Effect {}

    /** Tell listeners about a message, and look for runs that wait for it. */
    record Announce(Message message) implements Effect {}

    /** What became of a submitted message. */
    sealed interface Result {
        /** The message. */
        Message message();

        /** Accepted; {@code answer} is the answering rule's outcome where it has ended. */
        record Taken(
                Message message,
                boolean done,
                List<RunView> runs,
                @Nullable Outcome answer) implements Result {}

        /** It was accepted before; the store knows the rest. */
        record Duplicate(Message message) implements Result {}

        /** Another message has its identity. */
        record Conflict(Message message) implements Result {}

        /** The shard is full. */
        record Full(Message message) implements Result {}
    }
}
