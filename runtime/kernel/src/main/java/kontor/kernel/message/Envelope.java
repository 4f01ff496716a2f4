package kontor.kernel.message;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import kontor.kernel.flow.GateSignal;
import org.jspecify.annotations.Nullable;

/** What travels from shard to shard through outboxes: exactly once, in order. */
public sealed interface Envelope {
    /** A message; {@code stamp} is when it was sent, by the {@link LogicalClock}, and null from an earlier release. */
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

    /** From a run to a gate of its flow control, or back. */
    record Flow(GateSignal signal) implements Envelope {}

    /** All runs of one page of an {@code each} are done; some of those that did not complete are named. */
    record PageDone(
            String run,
            int step,
            int page,
            int completed,
            int failed,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RowFailure> failures)
            implements Envelope {
        public PageDone {
            // Nodes of earlier releases name none.
            failures = failures == null ? List.of() : List.copyOf(failures);
        }

        /** None is named. */
        public PageDone(String run, int step, int page, int completed, int failed) {
            this(run, step, page, completed, failed, List.of());
        }
    }

    /** The run of an {@code each} was cancelled: so are the runs of this page that have not ended. */
    record PageCancelled(
            String run, int step, int page, @Nullable String by) implements Envelope {}
}
