package kontor.kernel.shard;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Leases;
import kontor.kernel.entity.Stored;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.message.Ids;
import kontor.kernel.model.NounModel;
import kontor.kernel.personal.Persons;
import kontor.kernel.port.Store;
import kontor.kernel.shard.entities.EntityCalls;
import kontor.kernel.shard.entities.ReservedEntities;
import kontor.kernel.shard.log.JointLog;
import kontor.kernel.shard.log.LogTail;
import org.jetbrains.annotations.ApiStatus;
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
    private final LogTail tail;

    private final NewEntities newEntities;
    private final ReservedEntities reserved;
    private final EntityCalls calls;
    private final Leases leases;
    private volatile JointLog.@Nullable Member member;

    /** A run that calls an entity of this one incarnation. That is its own, unless {@code replyTo} is a {@link Neighbour}. */
    public record Insider(Incarnation incarnation, Object replyTo) {}

    /** A run of another shard of the node that asks an entity of this incarnation to take part in a transaction. */
    @ApiStatus.Internal
    public static final class Neighbour {
        private final Incarnation asked;
        private final Incarnation own;
        private final Object replyTo;

        private Neighbour(Incarnation asked, Incarnation own, Object replyTo) {
            this.asked = asked;
            this.own = own;
            this.replyTo = replyTo;
        }

        public Object replyTo() {
            return replyTo;
        }

        /** Completes when the run's shard can store nothing without all that is now in the entity's log. */
        public CompletionStage<Void> mayKnow() {
            return asked.tail.sync(false, own.tail);
        }
    }

    /** An entity's write on its way through the persistence plugin. */
    public record Entry(Incarnation incarnation, Stored stored) {}

    /** Creates an incarnation. {@code mailbox} must deliver commands to the shard in the order in which it receives them. */
    public Incarnation(int shard, int shards, Store store, Consumer<ShardCommand> mailbox) {
        this(shard, shards, store, mailbox, 0);
    }

    /** The same in a cluster, where a random {@code nonce} tells it from the shard's other incarnations. */
    @ApiStatus.Internal
    public Incarnation(int shard, int shards, Store store, Consumer<ShardCommand> mailbox, long nonce) {
        this.calls = new EntityCalls(shard, shards, nonce);
        this.leases = new Leases(nonce);
        this.shard = shard;
        this.shards = shards;
        this.store = store;
        this.tail = new LogTail(shard, mailbox);
        this.reserved = new ReservedEntities(mailbox);
        this.newEntities = new NewEntities(tail, reserved, mailbox);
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

    /** The requests of this shard's runs to entities. */
    @ApiStatus.Internal
    public EntityCalls calls() {
        return calls;
    }

    /** Decides which requests this shard's entities take. */
    @ApiStatus.Internal
    public Leases leases() {
        return leases;
    }

    /** Decides between runs and actors who writes an entity's first event. */
    public NewEntities newEntities() {
        return newEntities;
    }

    /** The entities that transactions have reserved. */
    @ApiStatus.Internal
    public ReservedEntities reserved() {
        return reserved;
    }

    /** Appends a write to the log, before it becomes readable. */
    public void append(Stored stored) {
        tail.append(stored);
    }

    /** Reads an entity of any shard. An entity of this shard includes the writes that are not durable yet. */
    public CompletionStage<Optional<EntityState>> entity(NounModel noun, String id) {
        var last = tail.lastWrite(noun, id);
        return last == null
                ? store.entity(noun.name(), id)
                : CompletableFuture.completedStage(Optional.of(last.afterIn(noun)));
    }

    // --- other shards of the node

    JointLog.Member join(JointLog log, Consumer<ShardCommand> mailbox, Runnable changed) {
        var joined = log.new Member(shard, tail, mailbox, changed);
        member = joined;
        return joined;
    }

    /** Whether it shares a {@link JointLog} with other shards. */
    @ApiStatus.Internal
    public boolean hasNeighbours() {
        return member != null;
    }

    /** Returns the caller for a run of another incarnation. Its answer fails if this one ends first. */
    @ApiStatus.Internal
    public Insider callerFrom(Incarnation own, Object replyTo, CompletableFuture<?> answer) {
        tail.failAtEnd(answer);
        return new Insider(this, new Neighbour(this, own, replyTo));
    }

    /** Whether the store may lack a write of another shard's entity that this shard has heard of. A run then awaits {@link #durable()}. */
    @ApiStatus.Internal
    public boolean isAheadOfStore(NounModel noun, String id) {
        var own = member;
        var owner = own == null || !own.isDependent() || contains(id)
                ? null
                : own.log().member(Ids.shard(id, shards));
        return owner != null && owner.tail.lastWrite(noun, id) != null;
    }

    /** The same for the rows through which the store finds out whom a {@linkplain Persons person's} name stands for. */
    @ApiStatus.Internal
    public boolean isAheadOfStore(String person) {
        var own = member;
        return own != null && Persons.isReference(person) && own.isDependent();
    }

    /** Completes when the {@link JointLog} can no longer write decisions of this incarnation, which has ended. */
    @ApiStatus.Internal
    public CompletionStage<Void> settled() {
        var own = member;
        return own == null ? CompletableFuture.completedStage(null) : own.log().settled(own);
    }

    // --- outside

    /** Completes when everything that is now in the log is durable; fails with KON-1507 when the incarnation ends first. */
    public CompletionStage<Void> durable() {
        return tail.sync(true);
    }

    /** Like {@link #durable()}, for use while a caller is waiting: also fails when the disk is full. */
    public CompletionStage<Void> durableSoon() {
        return tail.sync(false);
    }

    /** Completes with an answer for a run of another shard, as {@link #durableSoon()} does. */
    public <T> CompletionStage<T> whenDurable(T answer) {
        return durableSoon().thenApply(_ -> answer);
    }

    /** Completes with the store once it has everything that the shard has decided. */
    public CompletionStage<Store> store() {
        return durable().thenApply(_ -> store);
    }

    /** Completes when an entity can be loaded from the store. */
    public CompletionStage<Void> loadable(NounModel noun, String id) {
        return tail.loadable(noun, id);
    }

    // --- reports from the shard

    /** Notes that a record is durable. */
    public void written(ShardRecord record) {
        tail.written(record);
    }

    /** Answers a waiter. */
    public void synced(Effect.Synced effect) {
        tail.synced(effect);
    }

    /** Notes that the store has refused a record. The driver decides whether that ends the incarnation. */
    public void refused(Throwable cause) {
        tail.refused(cause);
    }

    /** Ends the incarnation. Everything that is not durable is lost. */
    public void end() {
        tail.end();
        var own = member;
        if (own != null) {
            own.log().leave(own);
        }
    }

    /** Whether the incarnation has ended. Its entities may then be ahead of the store, and must be reloaded. */
    public boolean isOver() {
        return tail.isOver();
    }
}
