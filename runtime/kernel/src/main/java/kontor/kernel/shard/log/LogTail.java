package kontor.kernel.shard.log;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.kernel.entity.Stored;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.shard.Effect;
import kontor.kernel.shard.ShardCommand;
import kontor.kernel.shard.ShardRecord;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** The end of a shard's log that is not durable yet: the entities' writes in it, and those who wait for it. Safe for all threads. */
public final class LogTail {
    private final int shard;
    private final Consumer<ShardCommand> mailbox;

    /** The last write of each entity that the store does not have yet. */
    private final Map<Key, Stored> pendingWrites = new HashMap<>();

    private final Set<Waiter> waiters = new LinkedHashSet<>();

    private final Set<CompletableFuture<?>> awaitedAnswers = Collections.synchronizedSet(new LinkedHashSet<>());

    private volatile boolean over;

    private record Key(String noun, String id) {}

    /** For a {@code neighbour} it is enough that its own later decisions cannot become durable first. */
    record Waiter(
            CompletableFuture<Void> durable,
            boolean waitsForRoom,
            @Nullable LogTail neighbour) {}

    public LogTail(int shard, Consumer<ShardCommand> mailbox) {
        this.shard = shard;
        this.mailbox = mailbox;
    }

    int shard() {
        return shard;
    }

    public synchronized void append(Stored stored) {
        pendingWrites.put(new Key(stored.noun(), stored.id()), stored);
        mailbox.accept(new ShardCommand.Append(stored));
    }

    /** The entity's last write, if the store does not have it yet. */
    public synchronized @Nullable Stored lastWrite(NounModel noun, String id) {
        for (var name : noun.names()) {
            var last = pendingWrites.get(new Key(name, id));
            if (last != null) {
                return last;
            }
        }
        return null;
    }

    public CompletionStage<Void> loadable(NounModel noun, String id) {
        return lastWrite(noun, id) == null ? CompletableFuture.completedStage(null) : sync(true);
    }

    public CompletionStage<Void> sync(boolean waitsForRoom) {
        return sync(waitsForRoom, null);
    }

    public CompletionStage<Void> sync(boolean waitsForRoom, @Nullable LogTail neighbour) {
        var waiter = new Waiter(new CompletableFuture<>(), waitsForRoom, neighbour);
        synchronized (this) {
            if (over) {
                return CompletableFuture.failedStage(ended());
            }
            waiters.add(waiter);
        }
        mailbox.accept(new ShardCommand.Sync(waiter));
        return waiter.durable();
    }

    /** Fails an answer that has not come when the incarnation ends. */
    public void failAtEnd(CompletableFuture<?> answer) {
        awaitedAnswers.add(answer);
        var _ = answer.whenComplete((_, _) -> awaitedAnswers.remove(answer));
        if (over) {
            answer.completeExceptionally(ended());
        }
    }

    public synchronized void written(ShardRecord record) {
        for (var stored : record.entities()) {
            pendingWrites.computeIfPresent(
                    new Key(stored.noun(), stored.id()),
                    (_, last) -> last.event().version() == stored.event().version() ? null : last);
        }
    }

    public void synced(Effect.Synced effect) {
        var waiter = (Waiter) effect.waiter();
        synchronized (this) {
            waiters.remove(waiter);
        }
        waiter.durable().complete(null);
    }

    public void refused(Throwable cause) {
        if (cause instanceof KontorException full && full.code().equals(Store.DISK_FULL)) {
            fail(waiter -> !waiter.waitsForRoom(), full);
        }
    }

    public void end() {
        over = true;
        fail(_ -> true, ended());
        List.copyOf(awaitedAnswers).forEach(answer -> answer.completeExceptionally(ended()));
    }

    public boolean isOver() {
        return over;
    }

    private void fail(Predicate<Waiter> which, KontorException reason) {
        List<Waiter> failed;
        synchronized (this) {
            failed = waiters.stream().filter(which).toList();
            failed.forEach(waiters::remove);
        }
        failed.forEach(waiter -> waiter.durable().completeExceptionally(reason));
    }

    private KontorException ended() {
        return new KontorException(
                Code.SHARD_MOVED,
                "shard " + shard + " restarted or moved before its decisions were durable; try again");
    }
}
