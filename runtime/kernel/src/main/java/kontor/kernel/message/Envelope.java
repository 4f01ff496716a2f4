package kontor.kernel.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import kontor.kernel.flow.GateSignal;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** An item that travels from shard to shard through outboxes, exactly once and in order. */
public sealed interface Envelope {
    /**
     * A message. Its {@code stamp} is the {@link LogicalClock} time at which it was sent, or null if an earlier release
     * sent it.
     */
    record Sent(
            Message message,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Instant stamp) implements Envelope {
        /** A message that its receiver stamps. */
        public Sent(Message message) {
            this(message, null);
        }
    }

    /** The answer to a command, for the step that waits. */
    record Reply(String run, int step, Outcome outcome) implements Envelope {}

    /** A signal from a run to a gate of its flow control, or back. */
    record Flow(GateSignal signal) implements Envelope {}

    /** A signal between the shards of a transaction. */
    @ApiStatus.Internal
    record Transaction(TransactionSignal signal) implements Envelope {}

    /**
     * All runs of one page of an {@code each} have ended. {@code failures} names some of those that did not complete.
     */
    record PageDone(
            String run,
            int step,
            int page,
            int completed,
            int failed,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RowFailure> failures,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            BranchEnd branch)
            implements Envelope {
        public PageDone {
            // Nodes of earlier releases send no list.
            failures = failures == null ? List.of() : List.copyOf(failures);
        }

        /** Reports a page of rows. */
        public PageDone(String run, int step, int page, int completed, int failed, List<RowFailure> failures) {
            this(run, step, page, completed, failed, failures, null);
        }

        /** Returns a copy that reports a branch. */
        public PageDone of(BranchEnd end) {
            return new PageDone(run, step, page, completed, failed, List.of(), end);
        }

        /** Names no failures. */
        public PageDone(String run, int step, int page, int completed, int failed) {
            this(run, step, page, completed, failed, List.of());
        }
    }

    /**
     * The only run of a page of an {@code all} or {@code first}, when it began, and its outcome.
     *
     * @param undos whether it has completed with compensations, which it must execute if its result comes too late
     */
    record BranchEnd(
            String run,
            Instant startedAt,
            Outcome outcome,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean undos) {
        /** Reports a branch without compensations. */
        public BranchEnd(String run, Instant startedAt, Outcome outcome) {
            this(run, startedAt, outcome, false);
        }

        /** Returns a copy with another form of the outcome. */
        public BranchEnd with(Outcome other) {
            return new BranchEnd(run, startedAt, other, undos);
        }
    }

    /** The run of an {@code each} was cancelled, which cancels the open runs of this page; with {@code undo}, they compensate. */
    record PageCancelled(
            String run,
            int step,
            int page,
            @Nullable String by,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean undo)
            implements Envelope {
        /** Cancels without asking for compensation. */
        public PageCancelled(String run, int step, int page, @Nullable String by) {
            this(run, step, page, by, false);
        }
    }
}
