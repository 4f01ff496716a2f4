package kontor.kernel.flow;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;

/** The durable state of flow control and of transactions. A shard writes these rows with its records, and reads all of them when it recovers. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = Pass.class, name = "pass"),
    @JsonSubTypes.Type(value = GateEntry.class, name = "entry"),
    @JsonSubTypes.Type(value = Notice.class, name = "notice"),
    @JsonSubTypes.Type(value = TransactionRow.Reservation.class, name = "reservation"),
    @JsonSubTypes.Type(value = TransactionRow.Committing.class, name = "committing"),
    @JsonSubTypes.Type(value = TransactionRow.Decision.class, name = "decision")
})
public sealed interface FlowRow permits Pass, GateEntry, Notice, TransactionRow {
    /** Unique in its shard. */
    String name();
}
