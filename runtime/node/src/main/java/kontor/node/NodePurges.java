package kontor.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.HistoryCheckpoint;
import kontor.kernel.model.Model;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Store;
import kontor.kernel.purge.PurgeHost;
import kontor.kernel.purge.RetentionPeriods;
import kontor.kernel.release.Catalog;
import kontor.kernel.run.RunHost;
import kontor.pekko.PekkoNode;
import kontor.store.cut.WatchedWrites;
import kontor.store.journal.JournalStore;
import kontor.store.spi.CheckpointWriter;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Purges through a node's entities, and keeps the retention periods in its store's journal. */
record NodePurges(NodeParts parts, PekkoNode pekko, NodeEntry entry, Runnable changed) implements PurgeHost {
    private static final Logger LOG = LoggerFactory.getLogger(KontorNode.class);
    private static final int AT_ONCE = 64;

    static JournalDocument<RetentionPeriods> periodsOf(JournalStore store) {
        return new JournalDocument<>(
                store.plain(), JournalName.RETENTION.text(), RetentionPeriods.class, RetentionPeriods.NONE);
    }

    @Override
    public Model model() {
        return parts.deployments().live().get();
    }

    @Override
    public Store store() {
        return parts.store().forPeople();
    }

    @Override
    public List<String> storedNouns() {
        return Futures.await(parts.store().storedNouns());
    }

    @Override
    public Instant now() {
        return PekkoNode.dueUntil();
    }

    @Override
    public Instant deployedAt() {
        var inventory = Objects.requireNonNull(parts.deployments().deployed().inventory());
        return inventory
                .catalog()
                .release(model().release())
                .map(Catalog.Release::deployedAt)
                .orElse(Instant.MAX);
    }

    @Override
    public RetentionPeriods periods() {
        return periodsOf(parts.store()).read();
    }

    @Override
    public Duration usualPeriod() {
        return entry.retention();
    }

    @Override
    public void changePeriods(UnaryOperator<RetentionPeriods> change) {
        var before = periods().byName();
        if (!periodsOf(parts.store()).update(change).byName().equals(before)) {
            changed.run();
        }
    }

    @Override
    public <T> List<T> forEach(List<String> ids, BooleanSupplier isWanted, Function<String, T> work) {
        pekko.gateway().requireUpgraded();
        return WatchedWrites.betweenBackups(
                parts.store().inner(),
                () -> Futures.await(Parallel.all(
                        isWanted.getAsBoolean() ? ids : List.<String>of(),
                        AT_ONCE,
                        id -> CompletableFuture.supplyAsync(() -> work.apply(id), Thread::startVirtualThread))));
    }

    @Override
    public RunHost.EntityAnswer ask(RunHost.EntityRequest request) {
        return Futures.await(pekko.ask(request));
    }

    @Override
    public void releaseFile(String file) {
        if (!parts.files().placed().map(files -> files.release(file)).orElse(true)) {
            LOG.warn(
                    "the file {} of a purged entity stays: an earlier version has stored it, or too many entities refer to it",
                    file);
        }
    }

    @Override
    public void deleteDerived(NounModel noun, String id, long version) {
        if (version > 0) {
            parts.store().deleteVector(noun.name(), id, version);
        }
        if (version >= HistoryCheckpoint.INTERVAL) {
            CheckpointWriter.delete(parts.store(), noun, id);
        }
    }
}
