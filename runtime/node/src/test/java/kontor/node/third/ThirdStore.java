package kontor.node.third;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.BackendStore;
import kontor.kernel.entity.EntityState;
import kontor.kernel.model.NounModel;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.DocumentJournal;
import kontor.store.spi.Documents;
import kontor.testkit.memory.MemoryBackend;
import org.jspecify.annotations.Nullable;

/** All that a store writes beside its ports. */
class ThirdStore extends BackendStore implements JournalStore {
    private final Database database;

    /** The rows, which outlive the stores that are opened over them. */
    record Database(Backend rows, Documents documents) {
        Database(int shards) {
            this(MemoryBackend.empty(shards), new MemoryDocuments());
        }
    }

    ThirdStore(Database database, Collection<NounModel> nouns) {
        this.database = database;
        // The memory's ports keep one list of nouns for all stores over them.
        if (!nouns.isEmpty()) {
            adopt(nouns);
        }
    }

    @Override
    protected Backend backend() {
        return database.rows();
    }

    @Override
    public PlainJournal plain() {
        return new DocumentJournal(database.documents());
    }

    @Override
    public CompletionStage<List<EntityId>> entities(@Nullable EntityId after, int limit) {
        return entities(after == null ? "" : after.noun(), after == null ? null : after.id(), limit, EntityId::new);
    }

    // The memory's ports accept any noun, because a rehearsal adopts none; a node's store refuses those that it lacks.
    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        return CompletableFuture.completedStage(noun)
                .thenApply(backend().entities().nouns()::get)
                .thenCompose(_ -> super.entity(noun, id));
    }

    @Override
    public String kind() {
        return "third";
    }

    @Override
    public CompletionStage<Void> backup(String file) {
        return CompletableFuture.failedStage(new KontorException(Code.BACKUP_FAILED, "memory has no backup"));
    }

    @Override
    public @Nullable String trouble() {
        return null;
    }

    @Override
    public Map<String, Double> figures() {
        return Map.of();
    }

    @Override
    public void close() {}
}
