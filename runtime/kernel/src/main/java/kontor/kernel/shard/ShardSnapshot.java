package kontor.kernel.shard;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.PreviousAttempt;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.run.StepRecord;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/**
 * A shard's state as read from its rows for recovery: everything that must be in memory, and nothing that can stay in
 * the store.
 *
 * @param shard the shard
 * @param sequence the number of its last record, 0 when there is none
 * @param active runs that are running, retrying, or due within the horizon, in the order they were accepted
 * @param pending messages whose runs are not started yet, in order
 * @param outbox envelopes that are not delivered, in order of sequence
 * @param posted the last sequence used for each shard
 * @param taken the watermark of each shard
 * @param delayed messages to be sent later that are due within the horizon
 * @param each open {@code each} steps
 * @param schedules schedules that have ticked or were paused
 * @param waiting runs of this shard that wait for a message
 * @param pages pages of {@code each} steps with runs that are not ended
 * @param flow all rows of flow control, in any order
 * @param sleepers the timers of sleeping runs that the store has left out of {@code active}. A million may be due
 *     within the horizon, and nothing else of them is needed before then
 * @param listed the runs that would follow those in {@code active}, but have not been read
 */
public record ShardSnapshot(
        int shard,
        long sequence,
        List<ActiveRun> active,
        List<Message> pending,
        List<Outgoing> outbox,
        Map<Integer, Long> posted,
        Map<Integer, Long> taken,
        List<DelayedMessage> delayed,
        List<OpenEach> each,
        List<ScheduleState> schedules,
        List<Waiting> waiting,
        List<OpenPage> pages,
        List<FlowRow> flow,
        List<Due> sleepers,
        List<ListedRun> listed) {
    /** A shard whose runs have all been read. */
    public ShardSnapshot(
            int shard,
            long sequence,
            List<ActiveRun> active,
            List<Message> pending,
            List<Outgoing> outbox,
            Map<Integer, Long> posted,
            Map<Integer, Long> taken,
            List<DelayedMessage> delayed,
            List<OpenEach> each,
            List<ScheduleState> schedules,
            List<Waiting> waiting,
            List<OpenPage> pages,
            List<FlowRow> flow,
            List<Due> sleepers) {
        this(
                shard, sequence, active, pending, outbox, posted, taken, delayed, each, schedules, waiting, pages, flow,
                sleepers, List.of());
    }

    /** A shard without flow control. */
    public ShardSnapshot(
            int shard,
            long sequence,
            List<ActiveRun> active,
            List<Message> pending,
            List<Outgoing> outbox,
            Map<Integer, Long> posted,
            Map<Integer, Long> taken,
            List<DelayedMessage> delayed,
            List<OpenEach> each,
            List<ScheduleState> schedules,
            List<Waiting> waiting,
            List<OpenPage> pages) {
        this(
                shard, sequence, active, pending, outbox, posted, taken, delayed, each, schedules, waiting, pages,
                List.of(), List.of());
    }

    /**
     * A run with everything that is needed to continue it.
     *
     * @param run the run
     * @param message its message
     * @param steps its recorded steps by index
     */
    public record ActiveRun(RunRecord run, Message message, List<StepRecord> steps) {}

    /**
     * What a recovering shard must know of a run in order to leave it in the store.
     *
     * @param isRow whether it is a row or a branch
     * @param message tells its message from the others of its subject
     * @param isFromRun whether a run has sent its message
     * @param lacksEntity whether its last attempt has failed because an entity does not exist
     */
    @ApiStatus.Internal
    public record ListedRun(
            String id,
            String rule,
            String subject,
            boolean isRow,
            RunState state,
            Instant startedAt,
            @Nullable Instant wakeAt,
            boolean isCancelling,
            @Nullable Instant lacksTurnSince,
            boolean hasNotBegun,
            long message,
            boolean isFromRun,
            boolean lacksEntity) {
        /** Drops the rest of a record, whose error alone may have kilobytes. */
        public static ListedRun of(RunRecord run) {
            return new ListedRun(
                    run.id(),
                    run.rule().intern(),
                    run.subject(),
                    run.row() != null,
                    run.state(),
                    run.startedAt(),
                    run.timerAt(),
                    run.isCancelling(),
                    run.lacksTurn() ? Objects.requireNonNullElse(run.wakeAt(), run.startedAt()) : null,
                    run.queued() == PreviousAttempt.NONE,
                    mix(mix(run.source().length(), run.source()), run.message()),
                    run.source().equals(Message.RUNS),
                    run.lacksEntity());
        }

        // FNV-1a. A million runs may be listed, and a text for each would take a hundred bytes.
        private static long mix(long start, String text) {
            long hash = start;
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
            }
            return hash;
        }
    }

    /** An envelope on its way. */
    public record Outgoing(int to, long sequence, Envelope envelope) {}

    /** A message to be sent later. */
    public record DelayedMessage(Message message, Instant due) {}

    /** An open {@code each}. */
    public record OpenEach(String run, int step, EachState state) {}

    /**
     * A rule's schedule.
     *
     * @param rule the rule
     * @param lastTick its last tick, {@link Instant#MIN} when it never ticked
     * @param paused whether it is paused
     * @param open the run of its last tick that is not ended, null when there is none
     * @param times the times it had ({@link ShardEvent.Scheduled}), null when they are not known
     */
    public record ScheduleState(
            String rule,
            Instant lastTick,
            boolean paused,
            @Nullable String open,
            @Nullable String times) {
        /** A schedule that was stored without its times. */
        public ScheduleState(String rule, Instant lastTick, boolean paused, @Nullable String open) {
            this(rule, lastTick, paused, open, null);
        }
    }

    /**
     * A page of an {@code each}: a message of type {@link EachPage#TYPE} whose runs are not all ended.
     *
     * @param message the page's message
     * @param open how many of its runs are not ended
     * @param completed how many completed
     * @param failed how many failed or were cancelled
     */
    public record OpenPage(Message message, int open, int completed, int failed) {}

    /** Returns a copy with other runs. */
    @ApiStatus.Internal
    public ShardSnapshot withRuns(List<ActiveRun> read, List<ListedRun> unread) {
        return new ShardSnapshot(
                shard, sequence, read, pending, outbox, posted, taken, delayed, each, schedules, waiting, pages, flow,
                sleepers, unread);
    }

    /** A shard without history. */
    public static ShardSnapshot empty(int shard) {
        return new ShardSnapshot(
                shard, 0, List.of(), List.of(), List.of(), Map.of(), Map.of(), List.of(), List.of(), List.of(),
                List.of(), List.of());
    }
}
