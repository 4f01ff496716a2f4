package kontor.kernel.shard;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Stored;
import kontor.kernel.message.Ids;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.sdk.KontorException;
import org.jspecify.annotations.Nullable;

/**
 * One life of a shard in memory, as its entities and runs see it. They append to its log, read each other's writes before these are durable,
 * and wait here before anything leaves the shard. It ends with its {@link ShardDriver}. Safe for all threads.
 */
public final class Incarnation {
    private final int shard;
    private final int shards;
    private final Store store;
    private final Consumer<ShardCommand> mailbox;

    /** The last write of each entity that the store does not have yet. */
    private final Map<Key, Stored> pendingWrites = new HashMap<>();

    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private volatile boolean over;

    private record Key(String noun, String id) {}

    private record Waiter(CompletableFuture<Void> durable, boolean waitsForRoom) {}

    /** A run that asks an entity of its own shard. */
    public record Insider(Incarnation incarnation, Object replyTo) {}

    /** An entity's write on its way through the persistence plugin. */
    public record Entry(Incarnation incarnation, Stored stored) {}

    /** An incarnation whose {@code front} takes commands in the order in which it is given them. */
    public Incarnation(int shard, int shards, Store store, Consumer<ShardCommand> mailbox) {
        this.shard = shard;
        this.shards = shards;
        this.store = store;
        this.mailbox = mailbox;
    }

    // --- inside

    /** Whether the entities with this id are the shard's. */
    public boolean contains(String id) {
        return Ids.shard(id, shards) == shard;
    }

    /** Whether an entity may take a step of this caller. The run of an earlier incarnation may never have become durable. */
    public boolean admits(Object caller) {
        return !(caller instanceof Insider insider) || insider.incarnation() == this;
    }

    /** Gives a write its place in the log, before anybody can read it. */
    public synchronized void append(Stored stored) {
        pendingWrites.put(new Key(stored.noun(), stored.id()), stored);
        mailbox.accept(new ShardCommand.Append(stored));
    }

    /** Any shard's entity; one of this shard with the writes that are not durable yet. */
    public CompletionStage<Optional<EntityState>> entity(NounModel noun, String id) {
        var last = lastWrite(noun, id);
        return last == null
                ? store.entity(noun.name(), id)
                : CompletableFuture.completedStage(Optional.of(last.afterIn(noun)));
    }

    private synchronized @Nullable Stored lastWrite(NounModel noun, String id) {
        for (var name : noun.names()) {
            var last = pendingWrites.get(new Key(name, id));
            if (last != null) {
                return last;
            }
        }
        return null;
    }

    // --- outside

    /** Completes when everything that has a place now is durable; fails with KON-1507 when the incarnation ends first. */
    public CompletionStage<Void> durable() {
        return sync(true);
    }

    /** The same for somebody who keeps a caller waiting: also fails when the disk is full. */
    public CompletionStage<Void> durableSoon() {
        return sync(false);
    }

    /** The store, once it has everything that the shard has decided. */
    public CompletionStage<Store> store() {
        return durable().thenApply(_ -> store);
    }

    /** Completes when an entity can be loaded from the store. */
    public CompletionStage<Void> loadable(NounModel noun, String id) {
        return lastWrite(noun, id) == null ? CompletableFuture.completedStage(null) : durable();
    }

    private CompletionStage<Void> sync(boolean waitsForRoom) {
        var waiter = new Waiter(new CompletableFuture<>(), waitsForRoom);
        synchronized (this) {
            if (over) {
                return CompletableFuture.failedStage(ended());
            }
            waiters.add(waiter);
        }
        mailbox.accept(new ShardCommand.Sync(waiter));
        return waiter.durable();
    }

    // --- what the front reports

    /** The store has a record. */
    public synchronized void written(ShardRecord record) {
        for (var stored : record.entities()) {
            pendingWrites.computeIfPresent(
                    new Key(stored.noun(), stored.id()),
                    (_, last) -> last.event().version() == stored.event().version() ? null : last);
        }
    }

    /** Answers a waiter. */
    public void synced(Effect.Synced effect) {
        var waiter = (Waiter) effect.waiter();
        synchronized (this) {
            waiters.remove(waiter);
        }
        waiter.durable().complete(null);
    }

    /** The store has refused a record; the driver decides whether that is the end. */
    public void refused(Throwable cause) {
        if (cause instanceof KontorException full && full.code().equals(Store.DISK_FULL)) {
            fail(waiter -> !waiter.waitsForRoom(), full);
        }
    }

    /** Everything that is not durable is lost. */
    public void end() {
        over = true;
        fail(_ -> true, ended());
    }

    /** Whether it has ended. Its entities may then be ahead of the store, and are to be loaded again. */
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
                "KON-1507", "shard " + shard + " restarted or moved before its decisions were durable; try again");
    }
}
