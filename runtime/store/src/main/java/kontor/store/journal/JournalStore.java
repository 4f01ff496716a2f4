package kontor.store.journal;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Page;
import org.jspecify.annotations.Nullable;

/** What a node needs of a store beside the port. */
public interface JournalStore extends Store, AutoCloseable {
    /** Completes when every write given before is durable or refused. */
    CompletionStage<Void> settled();

    /** Where releases are kept. */
    PlainJournal plain();

    /** Ids of entities, as noun and id, after one of them in their order. */
    CompletionStage<List<EntityId>> entities(@Nullable EntityId after, int limit);

    /** Brings the tables to these nouns while the store is open, as opening it with them does. Blocks. */
    void adopt(Collection<NounModel> nouns);

    /** The same for the nouns of a model. A store that encrypts personal data also needs its verbs. */
    default void adopt(Model model) {
        adopt(model.nouns());
    }

    /**
     * Fills the columns that were made after an instant in the rows that were written since: a node with the release before may have
     * written them. Blocks. A store of one node has no such rows.
     */
    default void refill(Instant after) {}

    /** The nouns that have tables, whichever nouns the store was opened with. */
    CompletionStage<List<String>> storedNouns();

    /** A page of the rows of one of these, with a member for every column. */
    CompletionStage<Page<JsonNode>> storedRows(String noun, @Nullable String cursor);

    /** Shards that have a record. */
    CompletionStage<List<Integer>> shards();

    /** The number of a shard's last record, 0 when there is none. */
    CompletionStage<Long> sequence(int shard);

    /**
     * Checks the hash chain, the row and the unique values of every entity; reports progress in entities. Answers what is
     * wrong, a sentence each, at most {@link #MOST_PROBLEMS}.
     */
    CompletionStage<List<String>> verify(LongConsumer progress);

    /**
     * Ids of entities after an id whose meaning was never kept, or as a vector of another length than this: those that are
     * to be embedded, anew or for the first time.
     */
    CompletionStage<List<String>> notEmbedded(String noun, int length, @Nullable String after, int limit);

    /** Takes no more writes, and lets go of what it holds. What was acknowledged is durable already. */
    @Override
    void close();

    /** How many problems {@link #verify} tells of. */
    int MOST_PROBLEMS = 100;

    /** An entity's name. */
    record EntityId(String noun, String id) {}
}
