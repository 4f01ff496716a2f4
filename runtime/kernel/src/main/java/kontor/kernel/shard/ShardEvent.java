package kontor.kernel.shard;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.StepRecord;
import kontor.kernel.schedule.ScheduleChange;
import kontor.kernel.where.WaitAddress;
import org.jspecify.annotations.Nullable;

/** A fact that a shard records. Each event is a small change of the store's tables, and several make one {@link ShardRecord}. */
public sealed interface ShardEvent {
    /** A message was accepted, with the runs it starts. */
    record Accepted(Message message, List<RunRecord> runs) implements ShardEvent {}

    /** A message that an entity's write had stored as pending got its runs. */
    record Dispatched(String source, String message, List<RunRecord> runs) implements ShardEvent {}

    /** An entity of the shard has changed. */
    record EntityWritten(Stored stored) implements ShardEvent {}

    /** All envelopes from another shard up to this sequence have been received: the watermark. */
    record Taken(int from, long sequence) implements ShardEvent {}

    /** An envelope was put into the outbox. */
    record Posted(int to, long sequence, Envelope envelope) implements ShardEvent {}

    /** The other shard has received all envelopes up to this sequence. */
    record Delivered(int to, long sequence) implements ShardEvent {}

    /** A message is to be sent later. */
    record Delayed(Message message, Instant due) implements ShardEvent {}

    /** A delayed message's time has come; it is accepted or posted in the same record. */
    record Undelayed(String message) implements ShardEvent {}

    /** Steps of a run were recorded; one with the same index replaces the earlier one. */
    record Stepped(String run, List<StepRecord> steps) implements ShardEvent {}

    /**
     * The outcome of a step that was under way became known (a reply, an awaited message, an {@code each}). Ignored if
     * the step already has an outcome. A run that waited for it is running again.
     */
    record Answered(String run, int step, Outcome outcome, Instant at) implements ShardEvent {}

    /** A run has changed: its state, its code or its operations. */
    record Moved(RunRecord run) implements ShardEvent {}

    /** A run that is not in memory was cancelled, and a recovery must find it. Ignored if the run has ended or does not exist. */
    record Cancelling(String run, OperationRecord operation) implements ShardEvent {}

    /**
     * A run waits for a message.
     *
     * @param type the message's type
     * @param equals fields of the payload and the JSON text each must equal
     * @param since messages from this time on count
     * @param address where messages find the wait
     */
    record Awaiting(
            String run,
            int step,
            String type,
            Map<String, String> equals,
            Instant since,
            @Nullable WaitAddress address) implements ShardEvent {
        /** Creates a wait without an address. */
        public Awaiting(String run, int step, String type, Map<String, String> equals, Instant since) {
            this(run, step, type, equals, since, null);
        }

        /** Returns the wait as a shard stores it. */
        public Waiting in(int shard) {
            return new Waiting(run, step, shard, Map.copyOf(equals), since, type, address);
        }
    }

    /**
     * A wait without an address gets one, if it still exists. Its values stay as they are stored.
     *
     * @param bytes the size of the wait, which a store may have to copy
     */
    record WaitFiled(String run, int step, WaitAddress address, long bytes) implements ShardEvent {}

    /** A run does not wait any longer. */
    record AwaitingOver(String run, int step) implements ShardEvent {}

    /** The progress of an {@code each}; the state is null when the step is over. */
    record EachMoved(String run, int step, @Nullable EachState state) implements ShardEvent {}

    /** A row of flow control was put, or deleted if it is null. */
    record FlowMoved(String name, @Nullable FlowRow row) implements ShardEvent {}

    /** A rule's tick was run, or deliberately omitted. */
    record Ticked(String rule, Instant tick, @Nullable String run) implements ShardEvent {}

    /**
     * A rule's schedule has these times from now on.
     *
     * @param rule the rule
     * @param times the times ({@code Cron.text()}), empty when no loaded business has the rule any more
     * @param from ticks count from here on; null to continue from the last one
     */
    record Scheduled(String rule, String times, @Nullable Instant from) implements ShardEvent {}

    /**
     * A tick was skipped, because the run of an earlier one has not ended and a later one is due.
     *
     * @param rule the rule
     * @param tick the tick
     * @param count how many ticks were skipped for this run so far
     */
    record Skipped(String rule, Instant tick, int count) implements ShardEvent {}

    /** A rule's schedule was paused or resumed; {@code change} says by whom. */
    record Paused(String rule, boolean paused, @Nullable ScheduleChange change) implements ShardEvent {
        /** An event that adds nothing to the schedule's list of changes. */
        public Paused(String rule, boolean paused) {
            this(rule, paused, null);
        }
    }
}
