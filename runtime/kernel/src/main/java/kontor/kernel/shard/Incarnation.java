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
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/**
 * One lifetime of a shard in memory, as its entities and runs see it. They append to its log, read each other's writes
 * before these are durable, and wait here before anything leaves the shard. It ends with its {@link ShardDriver}. Safe
 * for all threads.
 */
public final class Incarnation {
    private final int shard;
    private final int shards;
    private final Store store;
    private final Consumer<ShardCommand> mailbox;

    /** The last write of each entity that the store does not have yet. */
    private final Map<Key, Stored> pendingWrites = new HashMap<>();

    private final Set<Waiter> waiters = new LinkedHashSet<>();
    private final NewEntities newEntities;
    private volatile boolean over;

    private record Key(String noun, String id) {}

    private record Waiter(CompletableFuture<Void> durable, boolean waitsForRoom) {}

    /** A run that calls an entity of its own shard. */
    public record Insider(Incarnation incarnation, Object replyTo) {}

    /** An entity's write on its way through the persistence plugin. */
    public record Entry(Incarnation incarnation, Stored stored) {}

    /** Creates an incarnation. {@code mailbox} must deliver commands to the shard in the order in which it receives them. */
    public Incarnation(int shard, int shards, Store store, Consumer<ShardCommand> mailbox) {
        this.shard = shard;
        this.shards = shards;
        this.store = store;
        this.mailbox = mailbox;
        this.newEntities = new NewEntities(this, mailbox);
    }

    // --- inside

    /** Whether the entities with this id belong to this shard. */
    public boolean contains(String id) {
        return Ids.shard(id, shards) == shard;
    }

    /** Whether an entity may take a step of this caller. The run of an earlier incarnation may never have become durable. */
    public boolean admits(Object caller) {
        return !(caller instanceof Insider insider) || insider.incarnation() == this;
    }

    /** Decides between runs and actors who writes an entity's first event. */
    public NewEntities newEntities() {
        return newEntities;
    }

    /** Appends a write to the log, before it becomes readable. */
    public synchronized void append(Stored stored) {
        pendingWrites.put(new Key(stored.noun(), stored.id()), stored);
        mailbox.accept(new ShardCommand.Append(stored));
    }

    /** Reads an entity of any shard. An entity of this shard includes the writes that are not durable yet. */
    public CompletionStage<Optional<EntityState>> entity(NounModel noun, String id) {
        var last = lastWrite(noun, id);
        return last == null
                ? store.entity(noun.name(), id)
                : CompletableFuture.completedStage(Optional.of(last.afterIn(noun)));
    }

    /** The entity's last write, if the store does not have it yet. */
    synchronized @Nullable Stored lastWrite(NounModel noun, String id) {
        for (var name : noun.names()) {
            var last = pendingWrites.get(new Key(name, id));
            if (last != null) {
                return last;
            }
        }
        return null;
    }

    // --- outside

    /** Completes when everything that is now in the log is durable; fails with KON-1507 when the incarnation ends first. */
    public CompletionStage<Void> durable() {
        return sync(true);
    }

    /** Like {@link #durable()}, for use while a caller is waiting: also fails when the disk is full. */
    public CompletionStage<Void> durableSoon() {
        return sync(false);
    }

    /** Completes with the store once it has everything that the shard has decided. */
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

    // --- reports from the shard

    /** Notes that a record is durable. */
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

    /** Notes that the store has refused a record. The driver decides whether that ends the incarnation. */
    public void refused(Throwable cause) {
        if (cause instanceof KontorException full && full.code().equals(Store.DISK_FULL)) {
            fail(waiter -> !waiter.waitsForRoom(), full);
        }
    }

    /** Ends the incarnation. Everything that is not durable is lost. */
    public void end() {
        over = true;
        fail(_ -> true, ended());
    }

    /** Whether the incarnation has ended. Its entities may then be ahead of the store, and must be reloaded. */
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
