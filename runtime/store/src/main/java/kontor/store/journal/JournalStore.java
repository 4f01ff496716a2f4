package kontor.store.journal;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import kontor.kernel.archive.Archive;
import kontor.kernel.backend.Verify;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Pruned;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Page;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.StoredPruned;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;

/** The operations that a node needs from a store in addition to the kernel's port. */
public interface JournalStore extends Store, AutoCloseable {
    /**
     * Returns whether other nodes may use this store at the same time, so that nothing read from it can be cached without a lease. The default
     * is the safe answer: it only costs time.
     */
    default boolean shared() {
        return true;
    }

    /** Whether the store claims the values of a field that has become unique when it adopts the model. Otherwise the node rebuilds the noun. */
    @ApiStatus.Internal
    default boolean claimsExistingValues() {
        return true;
    }

    /** Returns the watch for commits that the store's database loses while the store is open. */
    default CommitWatch commits() {
        return CommitWatch.NONE;
    }

    /** Completes when every write submitted so far is durable or refused. */
    CompletionStage<Void> settled();

    /** Returns the journal in which releases are stored. */
    PlainJournal plain();

    /** Returns the entities that follow {@code after}, ordered by noun and id. */
    CompletionStage<List<EntityId>> entities(@Nullable EntityId after, int limit);

    /** Migrates the tables of an open store to these nouns, just as opening it with them would. Blocks. */
    default void adopt(Collection<NounModel> nouns) {
        throw unable("change its tables while it is open");
    }

    /** Adopts the nouns of a model. A store that encrypts personal data also needs the model's verbs. */
    default void adopt(Model model) {
        adopt(model.nouns());
    }

    /**
     * Offers the adopted nouns to reporting tools, if the store's database has such readers. The nouns have only the fields that those may
     * see. Blocks, and is never refused.
     */
    default void showInReports(List<NounModel> nouns) {}

    /**
     * Fills the columns that were added after an instant, in the rows that were written since: a node with the previous release may have
     * written those rows. Blocks. The store of a single node has no such rows.
     */
    default void refill(Instant after) {}

    /** Returns the time of the last backup from which this store descends; empty if it is not known to be a copy. */
    default CompletionStage<String> copiedAt() {
        return CompletableFuture.completedStage("");
    }

    /**
     * Returns ids of the database that holds this store, none of which a dump or a logical replica has. A standby keeps at least one of
     * them. Empty for a store in a data folder. Blocks.
     */
    default List<String> databaseIds() {
        return List.of();
    }

    /** Whether the database shows that it was loaded from a dump, and that no node has run on it since. Blocks. */
    default boolean isUnusedDump() {
        return false;
    }

    /** Shows the continuous backup as failing while an embedded database cannot be copied into this store. A null failure ends that. */
    default void reportReplica(String database, @Nullable KontorException failure) {}

    /** Returns the time on the database server's clock; empty if the store has no clock of its own. Blocks. */
    default Optional<Instant> serverTime() {
        return Optional.empty();
    }

    /** Returns the nouns that have tables, whichever nouns the store was opened with. */
    default CompletionStage<List<String>> storedNouns() {
        return CompletableFuture.failedStage(unable("list its tables"));
    }

    /** Returns a page of the rows of one of the {@link #storedNouns}, with a member for every column. */
    default CompletionStage<Page<JsonNode>> storedRows(String noun, @Nullable String cursor) {
        return CompletableFuture.failedStage(unable("read rows without their noun"));
    }

    /** Returns the rows of this store as items. The encryption of personal data has none: ask the store beneath it. */
    default Archive archive() {
        throw unable("be read or written as an archive");
    }

    @Override
    default CompletionStage<Long> movedPosition(long position, int then, int now) {
        return then >= now
                ? CompletableFuture.completedStage(position)
                : new MovedPositions(plain(), then)
                        .of(position)
                        .thenCompose(next -> movedPosition(next, then + 1, now));
    }

    @Override
    default CompletionStage<Pruned> pruned() {
        return new StoredPruned(plain()).read();
    }

    @Override
    default Pruned recordPruned(UnaryOperator<Pruned> change) {
        return new StoredPruned(plain()).update(change);
    }

    private static KontorException unable(String task) {
        return new KontorException(Code.NOT_SUPPORTED, "this store cannot " + task);
    }

    /** Reports each durable event of a history that is long enough for checkpoints, and, without an event, a read that has missed one. */
    @ApiStatus.Internal
    default void onCheckpointDue(BiConsumer<EntityId, @Nullable EntityEvent> listener) {}

    /** Returns the shards that have written a record. */
    CompletionStage<List<Integer>> shards();

    /** Returns the number of a shard's last record, or 0 if it has none. */
    CompletionStage<Long> sequence(int shard);

    /**
     * Checks the hash chain, the row and the unique values of every entity, and reports progress in entities. Returns a sentence for each
     * problem, up to {@link #MOST_PROBLEMS}.
     */
    CompletionStage<List<String>> verify(LongConsumer progress);

    /**
     * Returns the ids after {@code after} of the entities that need to be embedded: those without an embedding, and those whose embedding
     * has another length.
     */
    CompletionStage<List<String>> notEmbedded(String noun, int length, @Nullable String after, int limit);

    /** Stops accepting writes and releases the store's resources. All acknowledged writes are already durable. */
    @Override
    void close();

    /** The maximum number of problems that {@link #verify} reports. */
    int MOST_PROBLEMS = Verify.MOST_PROBLEMS;

    /** Identifies an entity. */
    record EntityId(String noun, String id) {}
}
