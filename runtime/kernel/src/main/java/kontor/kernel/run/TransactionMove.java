package kontor.kernel.run;

import java.util.List;
import kontor.kernel.message.EntityVersion;
import org.jetbrains.annotations.ApiStatus;

/** What a run tells its shard, which coordinates the run's transactions. */
@ApiStatus.Internal
public sealed interface TransactionMove {
    /** The run is about to prepare the entities with these ids. The shard aborts the transaction if the attempt ends first. */
    record Begin(String transaction, List<String> ids) implements TransactionMove {}

    /** All entities are prepared, and will write these events. */
    record Commit(List<EntityVersion> events) implements TransactionMove {}

    /** The transaction is given up. Only the entities with these ids have been reserved. */
    record Abort(List<String> ids) implements TransactionMove {}
}
