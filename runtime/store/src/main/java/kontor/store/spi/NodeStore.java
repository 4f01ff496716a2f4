package kontor.store.spi;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import kontor.kernel.backend.BackendStore;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.HistoryCheckpoint;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Wire;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.SearchMark;
import kontor.kernel.port.Write;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import org.jspecify.annotations.Nullable;

/** A node's whole store. A subclass gives its {@link #backend} and its {@link #documents}, and closes them. */
public abstract class NodeStore extends BackendStore implements JournalStore {
    private volatile BiConsumer<EntityId, @Nullable EntityEvent> checkpointDue = (_, _) -> {};

    /** Returns the port of the rows that belong to no shard. */
    protected abstract Documents documents();

    @Override
    public PlainJournal plain() {
        return new DocumentJournal(documents());
    }

    /** Refused with KON-3404 if the store has no such noun, so that a port which keeps all nouns in one table need not ask. */
    @Override
    public CompletionStage<Optional<EntityState>> entity(String noun, String id) {
        return Parallel.catching(() -> {
            backend().entities().nouns().get(noun);
            return super.entity(noun, id);
        });
    }

    @Override
    public CompletionStage<List<EntityId>> entities(@Nullable EntityId after, int limit) {
        return entities(after == null ? "" : after.noun(), after == null ? null : after.id(), limit, EntityId::new);
    }

    @Override
    public CompletionStage<HistoryCheckpoint> checkpoint(NounModel noun, String id, long version) {
        return new StoredCheckpoints(plain(), noun, id).last(version).thenApply(found -> {
            if (version - found.version() >= HistoryCheckpoint.INTERVAL) {
                checkpointDue.accept(new EntityId(noun.name(), id), null);
            }
            return found;
        });
    }

    @Override
    public CompletionStage<SearchMark> searchMark(String key) {
        return plain().load(JournalName.SEARCHED.of(key), StoredCheckpoints.ALL)
                .thenApply(found -> found.map(one -> Wire.read(one.payload().bytes(), SearchMark.class))
                        .orElse(SearchMark.NONE));
    }

    @Override
    public CompletionStage<Void> putSearchMark(String key, SearchMark mark) {
        var payload = Journals.packed(Wire.write(mark, SearchMark.class));
        return plain().save(new PlainJournal.Snapshot(JournalName.SEARCHED.of(key), 1, 0, payload, null));
    }

    @Override
    public void onCheckpointDue(BiConsumer<EntityId, @Nullable EntityEvent> listener) {
        checkpointDue = listener;
        if (forPeople() instanceof NodeStore view) {
            view.checkpointDue = listener;
        }
    }

    @Override
    public CompletionStage<Void> write(Write write) {
        var written = super.write(write);
        for (var stored : Write.entitiesOf(write)) {
            written = notingCheckpoint(stored, written);
        }
        return written;
    }

    private CompletionStage<Void> notingCheckpoint(Stored stored, CompletionStage<Void> written) {
        return stored.event().version() >= HistoryCheckpoint.INTERVAL
                ? written.thenRun(() -> checkpointDue.accept(new EntityId(stored.noun(), stored.id()), stored.event()))
                : written;
    }

    /** Refused with KON-3006, unless a subclass can copy itself. */
    @Override
    public CompletionStage<Void> backup(String file) {
        return CompletableFuture.failedStage(new KontorException(
                Code.BACKUP_FAILED, "this store is not copied into a file; back it up with the tools of its database"));
    }

    /** Returns null. A store that can lose its database overrides this, or its node looks healthy without it. */
    @Override
    public @Nullable String trouble() {
        return null;
    }

    @Override
    public Map<String, Double> figures() {
        return Map.of();
    }
}
