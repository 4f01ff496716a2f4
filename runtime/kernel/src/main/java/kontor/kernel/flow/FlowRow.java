package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jetbrains.annotations.ApiStatus;

/** The durable state of flow control, shared turns and transactions. A shard writes these rows with its records, and reads all of them when it recovers. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Pass.class, name = "pass"),
    @JsonSubTypes.Type(value = GateEntry.class, name = "entry"),
    @JsonSubTypes.Type(value = Notice.class, name = "notice"),
    @JsonSubTypes.Type(value = FlowRow.Visiting.class, name = "visiting"),
    @JsonSubTypes.Type(value = TurnRow.Parent.class, name = "parent"),
    @JsonSubTypes.Type(value = TurnRow.Event.class, name = "event"),
    @JsonSubTypes.Type(value = TransactionRow.Reservation.class, name = "reservation"),
    @JsonSubTypes.Type(value = TransactionRow.Committing.class, name = "committing"),
    @JsonSubTypes.Type(value = TransactionRow.Decision.class, name = "decision")
})
public sealed interface FlowRow permits Pass, GateEntry, Notice, TransactionRow, TurnRow, FlowRow.Visiting {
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
}
