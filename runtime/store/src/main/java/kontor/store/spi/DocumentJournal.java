package kontor.store.spi;

import static kontor.store.spi.Documents.Table.EVENTS;
import static kontor.store.spi.Documents.Table.SNAPSHOTS;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.PlainJournal;
import org.jspecify.annotations.Nullable;

/** The journal of every store, over its {@link Documents}. Bounds in time are applied here, so that a store needs no index by time. */
public final class DocumentJournal implements PlainJournal {
    private final Documents documents;

    public DocumentJournal(Documents documents) {
        this.documents = documents;
    }

    @Override
    public CompletionStage<Void> append(List<Entry> entries) {
        if (entries.isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        var first = entries.getFirst();
        return documents.insert(entries).thenAccept(inserted -> {
            if (!inserted) {
                throw new KontorException(
                        Code.WRITE_CONFLICT,
                        "event " + first.sequence() + " of '" + first.actor() + "' is in the store already");
            }
        });
    }

    @Override
    public CompletionStage<List<Entry>> read(String actor, long from, long to, int limit) {
        return documents.scan(EVENTS, actor, from, to, limit);
    }

    @Override
    public CompletionStage<Void> delete(String actor, long upTo) {
        return documents.delete(EVENTS, actor, Long.MIN_VALUE, upTo);
    }

    @Override
    public CompletionStage<Long> highest(String actor) {
        return documents.highest(actor);
    }

    @Override
    public CompletionStage<List<String>> actors(@Nullable String after, int limit) {
        return documents.names(after == null ? "" : after, limit);
    }

    @Override
    public CompletionStage<List<String>> snapshotNames(@Nullable String after, int limit) {
        return documents.snapshotNames(after, limit);
    }

    @Override
    public CompletionStage<Void> save(Snapshot snapshot) {
        return documents.put(new Entry(
                snapshot.actor(), snapshot.sequence(), snapshot.time(), "", "", snapshot.payload(), snapshot.meta()));
    }

    // One row at a time, because a snapshot may be large and the first is nearly always the one.
    @Override
    public CompletionStage<Optional<Snapshot>> load(String actor, Bounds bounds) {
        return documents
                .scan(SNAPSHOTS, actor, bounds.minSequence(), bounds.maxSequence(), 1)
                .thenCompose(rows -> {
                    if (rows.isEmpty()) {
                        return CompletableFuture.completedStage(Optional.empty());
                    }
                    var row = rows.getFirst();
                    return row.time() < bounds.minTime() || row.time() > bounds.maxTime()
                            ? load(actor, below(row.sequence(), bounds))
                            : CompletableFuture.completedStage(Optional.of(
                                    new Snapshot(actor, row.sequence(), row.time(), row.payload(), row.meta())));
                });
    }

    @Override
    public CompletionStage<Void> deleteSnapshots(String actor, Bounds bounds) {
        if (bounds.minTime() <= 0 && bounds.maxTime() == Long.MAX_VALUE) {
            return documents.delete(SNAPSHOTS, actor, bounds.minSequence(), bounds.maxSequence());
        }
        return load(actor, bounds)
                .thenCompose(newest -> newest.map(Snapshot::sequence)
                        .map(number -> documents
                                .delete(SNAPSHOTS, actor, number, number)
                                .thenCompose(_ -> deleteSnapshots(actor, below(number, bounds))))
                        .orElseGet(() -> CompletableFuture.completedStage(null)));
    }

    private static Bounds below(long sequence, Bounds bounds) {
        return new Bounds(bounds.minSequence(), sequence - 1, bounds.minTime(), bounds.maxTime());
    }
}
