package kontor.store.journal;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import kontor.kernel.entity.EntityState;
import org.apache.pekko.persistence.SelectedSnapshot;
import org.apache.pekko.persistence.SnapshotMetadata;
import org.apache.pekko.persistence.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.snapshot.japi.SnapshotStore;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * The Pekko snapshot store of entities. An entity's row is its snapshot, so the snapshot is always at the last version, is never written
 * or deleted on its own, and makes recovery one read.
 */
public final class KontorSnapshots extends SnapshotStore {
    private static final Future<Void> DONE = FutureConverters.asScala(CompletableFuture.completedStage(null));

    private final StoreExtension extension = StoreExtension.get(context().system());

    @Override
    public Future<Optional<SelectedSnapshot>> doLoadAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        var entity = Pid.parseEntity(persistenceId);
        extension.withoutRow.remove(persistenceId);
        return FutureConverters.asScala(extension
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
                                row))));
    }

    private Optional<EntityState> noteAbsence(String persistenceId, Optional<EntityState> row) {
        if (row.isEmpty()) {
            extension.withoutRow.add(persistenceId);
        }
        return row;
    }

    @Override
    public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
        return DONE;
    }

    @Override
    public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
        return DONE;
    }

    @Override
    public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
        return DONE;
    }
}
