package kontor.kernel.port;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.message.Message;
import kontor.kernel.message.Sought;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.where.WaitAddress;
import kontor.sdk.KontorException;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The part of the {@link Store} for a shard's owner: it claims the shard, writes its records and recovers it. */
public interface ShardStore {
    /**
     * Makes this node the owner of a shard, and fences the previous owner. Returns the epoch that every write of the
     * shard carries from now on. Once the stage completes, reads see everything that was made durable earlier. Each
     * incarnation of a shard calls this once, before it reads any data that it will change.
     */
    CompletionStage<Long> own(int shard);

    /** Returns whether this node holds a shard's epoch, from local knowledge alone. */
    boolean owns(int shard, long epoch);

    /**
     * Checks with the shared store whether this node still holds a shard's epoch. This is how a node that was
     * unreachable, and has nothing to write, learns that it is fenced. After a negative result, {@link #owns} returns
     * false too. A single-node store has nothing to check.
     */
    default CompletionStage<Boolean> stillOwns(int shard, long epoch) {
        return CompletableFuture.completedStage(owns(shard, epoch));
    }

    /**
     * Writes atomically, and completes when the write is durable. {@link kontor.kernel.rows.RowChanges} defines its
     * effect on rows. The writes of one shard become durable in the order in which they were submitted.
     *
     * <p>A write that breaks the order (a version, record sequence or message identity that already exists) fails alone
     * with KON-3009 and changes nothing. A write under an expired epoch fails with KON-3020, because another node owns
     * the shard now. Only the new owner knows whether that write took effect.
     */
    CompletionStage<Void> write(Write write);

    /** Whether {@link #write} takes a {@link kontor.kernel.shard.log.JointWrite}. If it refuses one of its records, it writes none. */
    @ApiStatus.Internal
    default boolean joinsWrites() {
        return false;
    }

    /** Returns the refusal that writes get while the disk is full or after it has failed, or else null. */
    default @Nullable KontorException diskFull() {
        return null;
    }

    /**
     * Recovers a shard from its rows. Runs that sleep, wait or are delayed beyond the horizon stay suspended in the
     * store.
     */
    CompletionStage<ShardSnapshot> shard(int shard, Instant horizon);

    /** Loads a suspended run in order to resume it. */
    CompletionStage<Optional<ActiveRun>> parked(String run);

    /** Loads a run with its steps up to an index. A child run needs no later ones, and a parent may have thousands. */
    default CompletionStage<Optional<ActiveRun>> parked(String run, int lastStep) {
        return parked(run)
                .thenApply(found -> found.map(all -> new ActiveRun(
                        all.run(),
                        all.message(),
                        all.steps().stream()
                                .filter(step -> step.index() <= lastStep)
                                .toList())));
    }

    /** Returns the suspended runs and delayed messages of a shard that are due in (after, until]. */
    CompletionStage<List<Due>> due(int shard, Instant after, Instant until);

    /** Like {@link #due}, but may reduce each message to its {@linkplain Due#outline outline}, so that many large ones fit into memory. */
    default CompletionStage<List<Due>> outlines(int shard, Instant after, Instant until) {
        return due(shard, after, until);
    }

    /** Reads one delayed message. The default reads all that are due with it. */
    default CompletionStage<Optional<Message>> delayed(int shard, Instant due, String id) {
        return due(shard, due.minusNanos(1), due).thenApply(all -> Due.find(all, id));
    }

    /** Returns all stored waits for a message type. The caller compares their field values. */
    CompletionStage<List<Waiting>> waiting(String type);

    /**
     * Returns the forms of the addresses of a type's waits, and maybe some that are out of use. Its cost does not
     * depend on the number of waits. A store that keeps no addresses overrides neither this nor {@link #waitingAt}.
     */
    default CompletionStage<List<String>> waitForms(String type) {
        return CompletableFuture.completedStage(List.of(WaitAddress.ANY));
    }

    /** Returns the waits for a message type at these addresses, without reading others. The caller compares their field values. */
    default CompletionStage<List<Waiting>> waitingAt(String type, Set<WaitAddress> addresses) {
        return waiting(type);
    }

    /**
     * Returns the first messages of a type since an instant whose data has these field values (JSON text), oldest
     * first.
     */
    CompletionStage<List<Message>> arrived(String type, Map<String, String> equals, Instant since, int limit);

    /** Returns a page of all messages of a type since an instant, oldest first. */
    default CompletionStage<Store.Page<Message>> arrivedSince(String type, Instant since, @Nullable String cursor) {
        return arrived(type, Map.of(), since, Integer.MAX_VALUE).thenApply(all -> new Store.Page<>(all, null));
    }

    /** Like {@link #arrivedSince(String, Instant, String)} and with the same cursors, but may omit messages that are not sought. */
    @ApiStatus.Internal
    default CompletionStage<Store.Page<Message>> arrivedSince(
            String type, Instant since, @Nullable String cursor, Sought sought) {
        return sought.withStrays()
                ? arrivedSince(type, since, cursor)
                : CompletableFuture.completedStage(new Store.Page<>(List.of(), null));
    }
}
