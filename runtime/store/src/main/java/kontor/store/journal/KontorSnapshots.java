package kontor.store.journal;

import com.typesafe.config.Config;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import kontor.kernel.entity.EntityState;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Snapshot;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.Option;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * The Pekko snapshot store. An entity's row is its snapshot, so the snapshot is always at the last version, is never written
 * or deleted on its own, and makes recovery one read. The snapshots of {@link PlainActors} are serialized.
 */
public final class KontorSnapshots extends SnapshotStore {
    private static final Future<Void> DONE = FutureConverters.asScala(CompletableFuture.completedStage(null));

    private final StoreExtension extension = StoreExtension.get(context().system());
    private final Packing packing = new Packing(context().system());

    /** Creates the plugin. */
    public KontorSnapshots() {}

    /** Called by Pekko with the plugin's part of the configuration, of which the plugin itself needs nothing. */
    public KontorSnapshots(Config config) {}

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        return FutureConverters.asScala(
                switch (Pid.parse(persistenceId)) {
                    case Pid.Entity entity -> row(persistenceId, entity, criteria);
                    case Pid.Front _ -> CompletableFuture.completedStage(Optional.<SelectedSnapshot>empty());
                    case Pid.Plain _ ->
                        extension
                                .store()
                                .plain()
                                .load(PlainActors.name(persistenceId), bounds(criteria))
                                .thenApply(found -> found.map(this::unpacked));
                });
    }

    private CompletionStage<Optional<SelectedSnapshot>> row(
            String persistenceId, Pid.Entity entity, SnapshotSelectionCriteria criteria) {
        extension.withoutRow.remove(persistenceId);
        return extension
                .store()
                .entity(entity.noun(), entity.id())
                .thenApply(found -> noteAbsence(persistenceId, found))
                .thenApply(found -> found.filter(row ->
                                row.version() >= criteria.minSequenceNr() && row.version() <= criteria.maxSequenceNr())
                        .map(row -> SelectedSnapshot.create(
                                new SnapshotMetadata(
                                        persistenceId,
                                        row.version(),
                                        row.updatedAt() == null
                                                ? 0
                                                : row.updatedAt().toEpochMilli()),
                                row)));
    }

    private Optional<EntityState> noteAbsence(String persistenceId, Optional<EntityState> row) {
        if (row.isEmpty()) {
            extension.withoutRow.add(persistenceId);
        }
        return row;
    }

    private SelectedSnapshot unpacked(Snapshot snapshot) {
        var meta = Option.apply(snapshot.meta() == null ? null : packing.unpack(snapshot.meta()));
        return SelectedSnapshot.create(
                new SnapshotMetadata(snapshot.actor(), snapshot.sequence(), snapshot.time(), meta),
                packing.unpack(snapshot.payload()));
    }

    private static Bounds bounds(SnapshotSelectionCriteria criteria) {
        return new Bounds(
                criteria.minSequenceNr(), criteria.maxSequenceNr(), criteria.minTimestamp(), criteria.maxTimestamp());
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
        var meta = metadata.metadata();
        return ifPlain(
                metadata.persistenceId(),
                (journal, name) -> journal.save(new Snapshot(
                        name,
                        metadata.sequenceNr(),
                        metadata.timestamp(),
                        packing.pack(snapshot),
                        meta.isDefined() ? packing.pack(meta.get()) : null)));
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        // Pekko passes the timestamp 0 for "any".
        long time = metadata.timestamp();
        var bounds = new Bounds(metadata.sequenceNr(), metadata.sequenceNr(), time, time == 0 ? Long.MAX_VALUE : time);
        return ifPlain(metadata.persistenceId(), (journal, name) -> journal.deleteSnapshots(name, bounds));
    }

    @Override
    public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        return ifPlain(persistenceId, (journal, name) -> journal.deleteSnapshots(name, bounds(criteria)));
    }

    private Future<Void> ifPlain(String persistenceId, BiFunction<PlainJournal, String, CompletionStage<Void>> change) {
        return Pid.parse(persistenceId) instanceof Pid.Plain
                ? FutureConverters.asScala(change.apply(extension.store().plain(), PlainActors.name(persistenceId)))
                : DONE;
    }
}
