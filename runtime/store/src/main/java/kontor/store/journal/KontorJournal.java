package kontor.store.journal;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.kernel.shard.Incarnation;
import kontor.store.journal.PlainJournal.Entry;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;

/**
 * The Pekko journal. It confirms an entity's event as soon as the event has its place in the shard's log, before it is durable: the
 * shard's {@link Incarnation} holds back everything that would leave the shard. An entity's events are its history, which is
 * never deleted. The events of {@link PlainActors} are serialized, and confirmed when they are durable.
 */
public final class KontorJournal extends AsyncWriteJournal {
    private final StoreExtension extension = StoreExtension.get(context().system());
    private final StoredEvents stored = new StoredEvents(context().system());
    private final Packing packing = new Packing(context().system());

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        var rejections = new ArrayList<Optional<Exception>>();
        CompletableFuture<Void> durable = CompletableFuture.completedFuture(null);
        for (var write : writes) {
            if (write.size() == 1
                    && write.payload().head().payload() instanceof Incarnation.Entry(var incarnation, var event)) {
                incarnation.append(event);
                rejections.add(Optional.empty());
                continue;
            }
            try {
                var entries = entries(write);
                // In turn, so that a failure leaves no gap in the actor's events.
                durable = durable.thenCompose(_ -> extension.store().plain().append(entries));
                rejections.add(Optional.empty());
            } catch (Exception e) {
                // Also the checked exceptions that Scala's serializers throw without declaring them.
                rejections.add(Optional.of(e));
            }
        }
        return durable.isDone() && !durable.isCompletedExceptionally()
                ? Future.successful(rejections)
                : FutureConverters.asScala(durable.<Iterable<Optional<Exception>>>thenApply(_ -> rejections));
    }

    private List<Entry> entries(AtomicWrite write) {
        if (!(Pid.parse(write.persistenceId()) instanceof Pid.Plain)) {
            throw new IllegalArgumentException(
                    "'" + write.persistenceId() + "' persists something other than one Incarnation.Entry");
        }
        var name = PlainActors.name(write.persistenceId());
        return CollectionConverters.asJava(write.payload()).stream()
                .map(repr -> new Entry(
                        name,
                        repr.sequenceNr(),
                        repr.timestamp(),
                        repr.writerUuid(),
                        repr.manifest(),
                        packing.pack(repr.payload()),
                        repr.metadata().isDefined()
                                ? packing.pack(repr.metadata().get())
                                : null))
                .toList();
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
        return FutureConverters.asScala(
                Pid.parse(persistenceId) instanceof Pid.Plain
                        ? extension.store().plain().delete(PlainActors.name(persistenceId), toSequenceNr)
                        : CompletableFuture.completedStage(null));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String persistenceId, long fromSequenceNr, long toSequenceNr, long max, Consumer<PersistentRepr> callback) {
        return FutureConverters.asScala(replay(persistenceId, fromSequenceNr, toSequenceNr, max, callback));
    }

    private CompletionStage<Void> replay(
            String actor, long from, long to, long max, Consumer<PersistentRepr> callback) {
        return stored.page(actor, from, to, max).thenCompose(page -> {
            page.forEach(callback);
            return page.isEmpty()
                    ? CompletableFuture.completedStage(null)
                    : replay(actor, page.getLast().sequenceNr() + 1, to, max - page.size(), callback);
        });
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long fromSequenceNr) {
        if (!(Pid.parse(persistenceId) instanceof Pid.Entity)) {
            // The actor may be starting again while its last write is still under way.
            return FutureConverters.asScala(
                    extension.store().settled().thenCompose(_ -> stored.highest(persistenceId)));
        }
        // The entity has recovered from a snapshot. That is its row, which has the last version. Or it has no row.
        if (fromSequenceNr > 0 || extension.withoutRow.remove(persistenceId)) {
            return Future.successful(fromSequenceNr);
        }
        return FutureConverters.asScala(stored.highest(persistenceId));
    }
}
