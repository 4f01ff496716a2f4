package kontor.store.journal;

import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.kernel.entity.EntityState;
import kontor.kernel.shard.Incarnation;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.AtomicWrite;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.persistence.PersistentRepr$;
import org.apache.pekko.persistence.journal.japi.AsyncWriteJournal;
import scala.concurrent.Future;
import scala.jdk.javaapi.FutureConverters;

/**
 * The Pekko journal of entities. It confirms an event as soon as the event has its place in the shard's log, before it is durable: the
 * shard's {@link Incarnation} holds back everything that would leave the shard. An entity's events are its history, which is
 * never deleted.
 */
public final class KontorJournal extends AsyncWriteJournal {
    private static final int PAGE = 500;

    private final StoreExtension extension = StoreExtension.get(context().system());

    @Override
    public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
        var rejections = new ArrayList<Optional<Exception>>();
        for (var write : writes) {
            if (write.size() == 1
                    && write.payload().head().payload() instanceof Incarnation.Entry(var incarnation, var stored)) {
                incarnation.append(stored);
                rejections.add(Optional.empty());
            } else {
                rejections.add(Optional.of(new IllegalArgumentException(
                        "'" + write.persistenceId() + "' persists something other than one Incarnation.Entry")));
            }
        }
        return Future.successful(rejections);
    }

    @Override
    public Future<Void> doAsyncDeleteMessagesTo(String persistenceId, long toSequenceNr) {
        return FutureConverters.asScala(CompletableFuture.completedStage(null));
    }

    @Override
    public Future<Void> doAsyncReplayMessages(
            String persistenceId, long fromSequenceNr, long toSequenceNr, long max, Consumer<PersistentRepr> callback) {
        long after = Math.max(0, fromSequenceNr - 1);
        return FutureConverters.asScala(replay(persistenceId, after, Math.min(max, toSequenceNr - after), callback));
    }

    private CompletionStage<Void> replay(String actor, long after, long count, Consumer<PersistentRepr> callback) {
        if (count <= 0) {
            return CompletableFuture.completedStage(null);
        }
        var entity = Pid.parseEntity(actor);
        return extension
                .store()
                .history(entity.noun(), entity.id(), after, (int) Math.min(count, PAGE))
                .thenCompose(page -> {
                    for (var event : page) {
                        callback.accept(PersistentRepr$.MODULE$
                                .apply(event, event.version(), actor, "", false, ActorRef.noSender(), "")
                                .withTimestamp(event.time().toEpochMilli()));
                    }
                    return replay(actor, after + page.size(), page.isEmpty() ? 0 : count - page.size(), callback);
                });
    }

    @Override
    public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long fromSequenceNr) {
        // The entity has recovered from a snapshot. That is its row, which has the last version. Or it has no row.
        if (fromSequenceNr > 0 || extension.withoutRow.remove(persistenceId)) {
            return Future.successful(fromSequenceNr);
        }
        var entity = Pid.parseEntity(persistenceId);
        return FutureConverters.asScala(extension
                .store()
                .entity(entity.noun(), entity.id())
                .thenApply(found -> found.orElse(EntityState.NONE).version()));
    }
}
