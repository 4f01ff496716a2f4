package kontor.store.spi;

import static kontor.kernel.entity.HistoryCheckpoint.INTERVAL;
import static kontor.kernel.port.Futures.await;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.HistoryCheckpoint;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store.Page;
import kontor.kernel.where.Filter;
import kontor.store.journal.JournalStore;
import kontor.store.journal.JournalStore.EntityId;
import kontor.store.journal.PlainJournal.Snapshot;
import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the checkpoints of histories from their stored events. Several nodes may do so at once, because they write the same. All calls
 * block.
 */
@ApiStatus.Internal
public final class CheckpointWriter {
    private static final Logger LOG = LoggerFactory.getLogger(CheckpointWriter.class);
    private static final int PAGE = 1_000;

    /** An entity that finds no room is due again at its next checkpoint, or when its past is read. */
    private static final int MOST_DUE = 10_000;

    /** The name of the snapshot which says that all rows have been looked at. */
    private static final String SWEPT = JournalName.HISTORY.text();

    private final JournalStore store;
    private final Supplier<? extends Collection<NounModel>> nouns;
    private final Set<EntityId> due = ConcurrentHashMap.newKeySet();
    private final FollowedHistories followed = new FollowedHistories();
    private final BlockingQueue<Map.Entry<EntityId, HistoryCheckpoint>> folded = new LinkedBlockingQueue<>(MOST_DUE);

    /** Begins to note the entities of a store that lack a checkpoint. */
    public CheckpointWriter(JournalStore store, Supplier<? extends Collection<NounModel>> nouns) {
        this.store = store;
        this.nouns = nouns;
        store.onCheckpointDue(this::note);
    }

    private void note(EntityId entity, @Nullable EntityEvent written) {
        var reached = written == null ? null : followed.after(entity, written);
        if (written != null && written.version() % INTERVAL != 0) {
            return;
        }
        if ((reached == null || !folded.offer(Map.entry(entity, reached))) && due.size() < MOST_DUE) {
            due.add(entity);
        }
    }

    /** Writes the checkpoints of the entities that were noted. */
    public void writeDue() {
        var ready = new ArrayList<Map.Entry<EntityId, HistoryCheckpoint>>();
        folded.drainTo(ready);
        await(Parallel.each(
                ready,
                Parallel.GENTLY,
                one -> nounOf(one.getKey())
                        .map(noun -> new StoredCheckpoints(
                                        store.plain(), noun, one.getKey().id())
                                .put(one.getValue()))
                        .orElseGet(() -> CompletableFuture.completedStage(null))));
        await(Parallel.each(
                due,
                Parallel.GENTLY,
                entity -> CompletableFuture.runAsync(() -> write(entity), Thread::startVirtualThread)));
    }

    private void write(EntityId entity) {
        due.remove(entity);
        nounOf(entity).ifPresent(noun -> extend(noun, entity.id()));
    }

    private Optional<? extends NounModel> nounOf(EntityId entity) {
        return nouns.get().stream()
                .filter(noun -> noun.names().contains(entity.noun()))
                .findFirst();
    }

    /** Deletes the checkpoints of a purged history. */
    public static void delete(JournalStore store, NounModel noun, String id) {
        await(new StoredCheckpoints(store.plain(), noun, id).delete());
    }

    /** Writes the checkpoints that any row lacks, unless that has been done in this store. */
    public void sweep() {
        if (await(store.plain().load(SWEPT, StoredCheckpoints.ALL)).isEmpty()) {
            nouns.get().stream().filter(noun -> !noun.fact()).forEach(this::sweep);
            await(store.plain().save(new Snapshot(SWEPT, 1, 0, Journals.packed(new byte[1]), null)));
        }
    }

    // A condition on the version has no index, so a store may refuse it for a large table.
    private void sweep(NounModel noun) {
        long written = Page.all(
                        cursor -> await(store.forPeople().rows(noun.name(), Filter.EVERY, List.of(), PAGE, cursor)))
                .filter(row -> row.entity().version() >= INTERVAL)
                .mapToLong(row -> extend(noun, row.id()))
                .sum();
        if (written > 0) {
            LOG.info("wrote {} checkpoints for the histories of {}", written, noun.name());
        }
    }

    /** Sweeps even if that has been done. If it is interrupted, the next {@link #sweep()} does the rest. */
    public void sweepAgain() {
        await(store.plain().deleteSnapshots(SWEPT, StoredCheckpoints.ALL));
        sweep();
    }

    /** Writes the checkpoints after an entity's last one, and returns their number. */
    private long extend(NounModel noun, String id) {
        var stored = new StoredCheckpoints(store.plain(), noun, id);
        long newest =
                await(store.entity(noun.name(), id)).map(row -> row.version()).orElse(0L);
        long end = newest - newest % INTERVAL;
        if (end == 0) {
            return 0;
        }
        var reached = await(stored.last(Long.MAX_VALUE));
        if (reached.version() > 0
                && await(store.history(noun.name(), id, reached.version() - 1, 1)).stream()
                        .noneMatch(reached::isOf)) {
            await(stored.delete());
            reached = HistoryCheckpoint.START;
        }
        long written = 0;
        while (reached.version() < end) {
            var page = await(
                    store.history(noun.name(), id, reached.version(), (int) Math.min(PAGE, end - reached.version())));
            // A checkpoint behind a missing event would stay wrong after the history is repaired.
            if (page.isEmpty()
                    || !Tombstone.follows(reached.version(), page.getFirst())
                    || page.getLast().version() != page.getFirst().version() + page.size() - 1) {
                break;
            }
            var made = new ArrayList<HistoryCheckpoint>();
            for (var event : page) {
                reached = reached.after(event);
                if (reached.version() % INTERVAL == 0) {
                    made.add(reached);
                }
            }
            await(Parallel.each(made, Parallel.GENTLY, stored::put));
            written += made.size();
        }
        followed.complete(new EntityId(noun.name(), id), reached);
        return written;
    }
}
