package kontor.kernel.message;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.List;
import org.jetbrains.annotations.ApiStatus;

/** What the shards of a transaction tell each other, in envelopes. Each signal may be repeated after a restart. */
@ApiStatus.Internal
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
    @JsonSubTypes.Type(value = TransactionSignal.Commit.class, name = "commit"),
    @JsonSubTypes.Type(value = TransactionSignal.Applied.class, name = "applied"),
    @JsonSubTypes.Type(value = TransactionSignal.Release.class, name = "release"),
    @JsonSubTypes.Type(value = TransactionSignal.Inquire.class, name = "inquire")
})
public sealed interface TransactionSignal {
    String transaction();

    /** The event that an entity is to write, and the event of the transaction that it names as the next. */
    record Link(EntityVersion event, EntityVersion next) {}

    /** The coordinator has decided to commit. A repetition has no links, and only asks for another {@link Applied}. */
    record Commit(String transaction, int coordinator, List<Link> links) implements TransactionSignal {}

    /** A shard has written all its changes. If it {@code holds} messages that they caused, it waits for a {@link Release}. */
    record Applied(String transaction, int shard, boolean holds) implements TransactionSignal {}

    /** The transaction is over: it was aborted, or all shards have applied it. */
    record Release(String transaction) implements TransactionSignal {}

    /** A shard asks about a reservation. The coordinator answers only if the transaction is over. */
    record Inquire(String transaction, int shard) implements TransactionSignal {}
}
