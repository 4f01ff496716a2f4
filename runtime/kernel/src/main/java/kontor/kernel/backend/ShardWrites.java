package kontor.kernel.backend;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.port.ShardStore;
import kontor.kernel.port.Write;
import kontor.kernel.rows.RowChanges;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The port through which a shard's owner claims it and writes. {@link ShardStore} specifies the methods of the same names. */
public interface ShardWrites {
    CompletionStage<Long> own(int shard);

    boolean owns(int shard, long epoch);

    default CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return CompletableFuture.completedStage(owns(shard, epoch));
    }

    /** Unless the epoch is over, hands the write and the shard's {@link SlotAccess rows} to {@link RowChanges#apply}, atomically. */
    CompletionStage<Void> write(int shard, long epoch, Write write);

    /** Completes when every write submitted so far is durable or refused. */
    CompletionStage<Void> settled();

    default @Nullable KontorException diskFull() {
        return null;
    }

    /** The writes of a store that has transactions across shards. */
    @ApiStatus.Internal
    interface Joint extends ShardWrites {
        /** Writes all these records in their order, or none. */
        CompletionStage<Void> write(List<ShardRecord> records);
    }
}
