package kontor.testkit.virtual;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import kontor.kernel.entity.EntityInput;
import kontor.kernel.entity.EntityMachine;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.Leases;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.flow.TransactionRow;
import kontor.kernel.model.NounModel;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost;
import kontor.kernel.shard.Incarnation;
import kontor.kernel.shard.ShardCommand;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import org.jspecify.annotations.Nullable;

/** Carries out the decisions of an {@link EntityMachine}, as the entity's actor does in a real node. */
final class EntityHost implements EntityMachine.Host {
    /** A store whose every call fails. */
    private static final Store BROKEN = (Store) Proxy.newProxyInstance(
            Store.class.getClassLoader(),
            new Class<?>[] {Store.class},
            (_, _, _) -> CompletableFuture.failedStage(
                    new KontorException(Code.STORE_FAILED, "the store could not be read")));

    private final VirtualNode node;
    private final VirtualContext context;
    private final VirtualShard shard;
    private final NounModel noun;
    private final String id;
    private final Incarnation incarnation;
    private final EntityMachine machine;
    private final long erasures;
    private final Deque<Runnable> pending = new ArrayDeque<>();

    /** The receiver of an entity's answer. */
    interface Caller {
        void answer(Object answer);
    }

    EntityHost(
            VirtualNode node,
            VirtualContext context,
            VirtualShard shard,
            NounModel noun,
            String id,
            EntityState withoutRow) {
        this.node = node;
        this.context = context;
        this.shard = shard;
        this.incarnation = shard.incarnation();
        this.noun = noun;
        this.id = id;
        this.erasures = context.store.erasures();
        var state = context.join(context.store.entity(noun.name(), id)).orElse(withoutRow);
        var attempts = incarnation.newEntities().earlierTries(noun, id, state);
        this.machine = new EntityMachine(noun, id, state, attempts, shard.writes(), this);
    }

    boolean isOutdated() {
        return incarnation.isOver() || (erasures != context.store.erasures() && machine.isIdle());
    }

    void handle(EntityInput input) {
        if (input instanceof EntityInput.Step step && !incarnation.admits(step.caller())) {
            return;
        }
        machine.handle(input, shard.moment());
        if (context.chance.passivates() || machine.isSpent()) {
            machine.handle(new EntityInput.Stop(), shard.moment());
        }
        // Not from within the machine's own call.
        for (var next = pending.poll(); next != null; next = pending.poll()) {
            context.delayed(next);
        }
    }

    private void later(Runnable action) {
        pending.add(shard.alive(action));
    }

    private void report(EntityInput input) {
        context.delayed(shard.alive(() -> handle(input)));
    }

    @Override
    public CompletionStage<Void> durable() {
        return incarnation.durableSoon();
    }

    @Override
    public void answer(Object caller, Object answer) {
        context.task(() -> ((Caller) caller).answer(answer));
    }

    @Override
    public void call(Function<Store, CompletionStage<EntityInput>> call) {
        later(() -> {
            var result = call.apply(context.chance.readFails() ? BROKEN : context.store);
            shard.after(result, () -> report(context.join(result)));
        });
    }

    @Override
    public void askOwner(String owner, UniqueValues.Value value) {
        var result = new CompletableFuture<EntityInput>();
        var _ = result.thenAccept(shard.<EntityInput>alive(input -> shard.task(() -> handle(input))));
        Caller caller = answer -> result.complete(EntityInput.fromOwner(owner, answer));
        node.shardOf(owner).tell(noun, owner, new EntityInput.Holds(value, caller));
        context.timers.at(
                context.now().plus(RunHost.PATIENCE),
                () -> result.complete(new EntityInput.Failed("'" + owner + "' does not answer")));
    }

    @Override
    public void write(Stored stored) {
        later(() -> {
            incarnation.append(stored);
            report(new EntityInput.Written());
        });
    }

    @Override
    public void publish(Stored stored) {
        shard.publish(stored);
    }

    @Override
    public Leases leases() {
        return incarnation.leases();
    }

    @Override
    public TransactionRow.@Nullable Reservation reservation() {
        return incarnation.reserved().of(noun, id);
    }

    @Override
    public void reserve(TransactionRow.Reservation reservation) {
        incarnation.reserved().add(reservation);
    }

    @Override
    public void extend(TransactionRow.Reservation reservation) {
        incarnation.reserved().extend(reservation);
    }

    @Override
    public void applied(TransactionRow.Reservation reservation) {
        shard.tell(new ShardCommand.Applied(reservation));
    }

    @Override
    public void giveUp(Store.Claim claim) {
        context.delayed(shard.alive(() -> context.join(context.store.release(claim))));
    }

    @Override
    public void stop() {
        shard.forget(noun, id);
        incarnation.newEntities().unload(noun, id);
    }
}
