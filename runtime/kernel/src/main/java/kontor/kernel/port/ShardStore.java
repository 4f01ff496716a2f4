package kontor.kernel.port;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Message;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/** The part of the {@link Store} for a shard's owner: it claims the shard, writes its records and recovers it. */
public interface ShardStore {
    /**
     * Makes this node the owner of a shard: whoever had it before can write no more. Answers the epoch that every write
     * of the shard carries from now on. When it completes, reads see everything that was made durable before. Asked once by
     * each incarnation of a shard, before anything of the shard is read in order to be changed.
     */
    CompletionStage<Long> own(int shard);

    /** Whether a shard's epoch is this node's, as far as it knows without asking. */
    boolean owns(int shard, long epoch);

    /**
     * Whether a shard's epoch still is this node's, asked of whoever else may have claimed it: a node that was away, and has
     * nothing to write, learns it here. Once the answer was no, {@link #owns} says so, too. A store of one node has nobody to
     * ask.
     */
    default CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return CompletableFuture.completedStage(owns(shard, epoch));
    }

    /**
     * Writes atomically, and completes when it is durable; {@link kontor.kernel.rows.RowChanges} says what that does to rows.
     * Writes of one shard become durable in the order they were
     * given. A write that breaks the order (a version or record sequence that is there already, a message identity that
     * is there already) fails alone with KON-3009 and changes nothing. A write under an epoch that is over fails with
     * KON-3020: somebody else owns the shard now. Whether it took effect then, the new owner knows.
     */
    CompletionStage<Void> write(Write write);

    /** The refusal that writes get while the disk is full; null while it has room. */
    default @Nullable KontorException diskFull() {
        return null;
    }

    /** A shard as its rows tell it. Runs asleep, waiting for something or delayed beyond the horizon stay parked. */
    CompletionStage<ShardSnapshot> shard(int shard, Instant horizon);

    /** A parked run, to go on with it. */
    CompletionStage<Optional<ActiveRun>> parked(String run);

    /** Parked runs and delayed messages of a shard that are due in (after, until]. */
    CompletionStage<List<Due>> due(int shard, Instant after, Instant until);

    /** Waits for messages of a type, whose equalities a caller compares. */
    CompletionStage<List<Waiting>> waiting(String type);

    /** The first message of a type since an instant, whose data has these field values (JSON text), oldest first. */
    CompletionStage<List<Message>> arrived(String type, Map<String, String> equals, Instant since, int limit);
}
