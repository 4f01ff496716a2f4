package kontor.testkit.memory;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import kontor.kernel.archive.Archive;
import kontor.kernel.backend.Backend;
import kontor.kernel.backend.BackendStore;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Pruned;
import kontor.kernel.port.SearchMark;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * A store that keeps everything in memory, for rehearsals and simulations. It survives the crash of a virtual node as a file
 * survives the crash of a real one: everything that is read has been through its JSON.
 */
public final class MemoryStore extends BackendStore {
    private final MemoryEntities entities;
    private final MemoryTables tables;
    private final Backend backend;
    private final AtomicReference<Pruned> pruned = new AtomicReference<>(Pruned.NONE);
    private final Map<String, SearchMark> marks = new ConcurrentHashMap<>();

    /** Null where the store was made without a model. */
    private @Nullable MemoryErasure erasure;

    /** An empty store for all nouns of a model. */
    public MemoryStore(Model model, int shards) {
        this(model.nouns(), shards);
        this.erasure = new MemoryErasure(model, tables);
    }

    /** An empty store for some nouns. */
    public MemoryStore(Collection<NounModel> nouns, int shards) {
        this.tables = new MemoryTables(shards);
        this.entities = new MemoryEntities(tables, nouns);
        var lists = new MemoryLists(tables, entities);
        this.backend = new Backend(new MemoryWrites(tables), new MemoryShardRows(tables, lists), entities, lists);
    }

    /** A store for some nouns that begins with the entities of another. */
    public MemoryStore(Collection<NounModel> nouns, int shards, Origin origin) {
        this(nouns, shards);
        tables.entities.origin = origin;
    }

    /** Frees the memory of histories, and of the messages whose runs have completed, except those that are still needed. */
    public void shed(Predicate<Message> isNeeded) {
        synchronized (tables) {
            tables.entities.dropHistories();
            for (var row : tables.messages.after(0).toList()) {
                if (!row.pending
                        && !isNeeded.test(row.message)
                        && row.runs.stream()
                                .allMatch(id -> tables.runs.require(id).run.state() == RunState.COMPLETED)) {
                    row.runs.forEach(tables.runs::remove);
                    tables.messages.remove(row);
                }
            }
        }
    }

    // --- personal data

    @Override
    public CompletionStage<Outcome> forget(String noun, String id) {
        var known = erasure;
        return known == null
                ? super.forget(noun, id)
                : tables.now(() -> known.forget(entities.nouns().get(noun), id));
    }

    @Override
    public CompletionStage<Boolean> isForgotten(String person) {
        return tables.now(() -> erasure != null && erasure.isForgotten(person));
    }

    @Override
    public long erasures() {
        synchronized (tables) {
            return erasure == null ? 0 : erasure.erasures();
        }
    }

    // --- retention

    @Override
    public CompletionStage<Pruned> pruned() {
        return tables.now(pruned::get);
    }

    @Override
    public CompletionStage<SearchMark> searchMark(String key) {
        return tables.now(() -> marks.getOrDefault(key, SearchMark.NONE));
    }

    @Override
    public CompletionStage<Void> putSearchMark(String key, SearchMark mark) {
        return tables.done(() -> marks.put(key, mark));
    }

    @Override
    public Pruned recordPruned(UnaryOperator<Pruned> change) {
        return pruned.updateAndGet(change);
    }

    /** Returns all messages, oldest first, including those that retention has deleted. */
    public List<Message> everyMessage() {
        synchronized (tables) {
            return tables.everyMessage()
                    .sorted(Comparator.comparingLong(row -> row.position))
                    .map(row -> row.message)
                    .toList();
        }
    }

    /** Returns all runs, oldest first, including those that retention has deleted. */
    public List<RunRecord> everyRun() {
        synchronized (tables) {
            return Stream.concat(tables.deletedRuns.stream(), tables.runs.all().stream())
                    .sorted(Comparator.comparingLong(row -> row.position))
                    .map(row -> row.run)
                    .toList();
        }
    }

    // --- maintenance

    /** Returns the rows of this store as items. */
    public Archive archive() {
        return new Archive(backend, new MemoryArchive(tables, entities), this::adopt);
    }

    @Override
    public CompletionStage<Void> backup(String file) {
        return CompletableFuture.failedFuture(new KontorException(
                Code.STORE_CLOSED, "what is kept in memory has no backup; " + file + " was not written"));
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
    protected Backend backend() {
        return backend;
    }
}
