package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.time.Instant;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The durable state of flow control, shared turns and transactions. A shard writes these rows with its records, and reads all of them when it recovers. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Pass.class, name = "pass"),
    @JsonSubTypes.Type(value = GateEntry.class, name = "entry"),
    @JsonSubTypes.Type(value = Notice.class, name = "notice"),
    @JsonSubTypes.Type(value = FlowRow.Visiting.class, name = "visiting"),
    @JsonSubTypes.Type(value = FlowRow.Overtaking.class, name = "overtaking"),
    @JsonSubTypes.Type(value = FlowRow.Cancellable.class, name = "cancellable"),
    @JsonSubTypes.Type(value = FlowRow.UnwantedCommand.class, name = "unwanted"),
    @JsonSubTypes.Type(value = TurnRow.Parent.class, name = "parent"),
    @JsonSubTypes.Type(value = TurnRow.Event.class, name = "event"),
    @JsonSubTypes.Type(value = TransactionRow.Reservation.class, name = "reservation"),
    @JsonSubTypes.Type(value = TransactionRow.Committing.class, name = "committing"),
    @JsonSubTypes.Type(value = TransactionRow.Decision.class, name = "decision")
})
public sealed interface FlowRow
        permits Pass,
                GateEntry,
                Notice,
                TransactionRow,
                TurnRow,
                FlowRow.Visiting,
                FlowRow.Overtaking,
                FlowRow.Cancellable,
                FlowRow.UnwantedCommand {
    /** Unique in its shard. */
    String name();

    /** A visit that has reached its page, and is not over. */
    @ApiStatus.Internal
    record Visiting(GateSignal.Visit visit) implements FlowRow {
        @Override
        public String name() {
            var undo = visit.undo();
            return "visit " + visit.parent() + " " + visit.step() + " " + visit.page()
                    + (undo == null ? "" : " " + undo.step());
        }
    }

    /** An event that has joined a run while an earlier one still waits for the turn. The run of that one must not receive it again. */
    @ApiStatus.Internal
    record Overtaking(GateId turn, String run, String message, String type, Instant accepted) implements FlowRow {
        @Override
        public String name() {
            return "overtaking " + run;
        }
    }

    /**
     * A run that a message about its subject may cancel.
     *
     * @param number rises with each such run of the shard
     * @param failedAt when it has failed; null while it is open
     * @param cancelledAt when a message has cancelled it; null if none has
     * @param inherited the types that would have cancelled the run which it continues
     * @param owesUndo whether it has failed before its compensations were done
     */
    @ApiStatus.Internal
    record Cancellable(
            String run,
            String rule,
            String subject,
            long number,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Instant failedAt,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Instant cancelledAt,

            List<String> inherited,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean owesUndo)
            implements FlowRow {
        @Override
        public String name() {
            return "cancellable " + run;
        }

        public Cancellable at(@Nullable Instant failure, @Nullable Instant cancellation) {
            return new Cancellable(run, rule, subject, number, failure, cancellation, inherited, owesUndo);
        }

        /** A cancellation stays in force until the compensations are done. */
        public Cancellable failed(@Nullable Instant at, boolean hasUndos) {
            return new Cancellable(run, rule, subject, number, at, hasUndos ? cancelledAt : null, inherited, hasUndos);
        }
    }

    /** A command whose sender was cancelled, until its run has been found. */
    @ApiStatus.Internal
    record UnwantedCommand(GateSignal.CancelCommand signal) implements FlowRow {
        @Override
        public String name() {
            return "command " + signal.message();
        }
    }
}
