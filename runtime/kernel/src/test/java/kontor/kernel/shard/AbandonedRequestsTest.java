package kontor.kernel.shard;

import static kontor.kernel.words.Warehouse.ITEM;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityInput;
import kontor.kernel.entity.EntityMachine;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.Leases;
import kontor.kernel.entity.Sender;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.message.Cause;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.entities.EntityCalls;
import kontor.kernel.words.Warehouse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every request here changes nothing and needs a lookup, so the lookups show which ones the entity has begun. */
class AbandonedRequestsTest implements EntityMachine.Host {
    private static final Instant START = Instant.parse("2026-11-01T10:00:00Z");
    private static final EntityWrites WRITES = new EntityWrites(Warehouse.EMPTY, new LogicalClock(), 0, 1);
    private static final EntityRequest PUT = new EntityRequest(
            ITEM,
            "i1",
            new EntityCommand.Put(Warehouse.item("{'stock':1}")),
            new StepKey("r1", 0, "h"),
            false,
            Cause.UNKNOWN,
            1,
            START,
            false);

    private final List<Object> answers = new ArrayList<>();
    private EntityCalls calls = new EntityCalls(1, 2, 1_000);
    private Leases leases = new Leases(2_000);
    private EntityMachine entity = load();
    private Instant entityClock = START;
    private int lookups;

    @Test
    void queuedRequestsWhoseCallersHaveGivenUpCostNoLookup() {
        var queued = Stream.generate(this::begin).limit(100).toList();
        queued.forEach(call -> entity.handle(new EntityInput.Step(call.request(), call), START));
        queued.subList(1, 99).forEach(EntityCalls.Call::giveUp);

        endLookup();
        endLookup();

        assertThat(entity.isIdle()).isTrue();
        assertThat(lookups).isEqualTo(2);
    }

    @Test
    void aLateRequestIsDroppedAfterItsRetryAlsoIfTheEntityHasLeftMemory() {
        var late = inTransit();
        late.giveUp();
        askUntilDone();
        entity = load();

        assertDropped(late);
    }

    @Test
    void andIfTheShardOfTheEntityHasRestarted() {
        var late = inTransit();
        var another = begin();
        late.giveUp();
        askUntilDone();
        leases = new Leases(3_000);
        entity = load();

        assertDropped(another);
        assertDropped(late);
    }

    @Test
    void andIfTheShardOfTheRunHasMovedToTheNodeOfTheEntity() {
        var late = inTransit();
        calls = new EntityCalls(1, 2, 4_000);
        var retry = begin();
        entity.handle(new EntityInput.Step(retry.request(), retry), START);
        endLookup();

        assertDropped(late);
    }

    @ParameterizedTest
    @ValueSource(ints = {-400, 0, 400})
    void aRequestWithoutARetryExpiresHoweverFarTheClocksAreApart(int days) {
        askUntilDone();
        entityClock = START.plus(Duration.ofDays(days));
        var late = inTransit();
        entityClock = entityClock.plus(RunHost.PATIENCE);

        assertDropped(late);
    }

    private EntityMachine load() {
        var created = (EntityWrites.Plan.Change) WRITES.plan(EntityState.NONE, PUT, START);
        return new EntityMachine(ITEM, "i1", created.stored().after(), WRITES, this);
    }

    private EntityCalls.Call begin() {
        return calls.begin(PUT, RunHost.PATIENCE, () -> START);
    }

    /** Returns a call with a valid lease. */
    private EntityCalls.Call inTransit() {
        askUntilDone();
        return begin();
    }

    private void askUntilDone() {
        arriveFromAnotherNode(begin());
        assertThat(arriveFromAnotherNode(begin())).isInstanceOf(EntityAnswer.Done.class);
    }

    private void assertDropped(EntityCalls.Call late) {
        lookups = 0;
        assertThat(arriveFromAnotherNode(late)).isInstanceOf(EntityAnswer.Stale.class);
        assertThat(lookups).isZero();
    }

    private Object arriveFromAnotherNode(EntityCalls.Call call) {
        var own = call.request().sender();
        var sent = PUT.from(new Sender(own.shard(), own.generation(), own.lease(), own.patience(), null));
        entity.handle(new EntityInput.Step(sent, call), entityClock);
        endLookup();
        return answers.removeLast();
    }

    private void endLookup() {
        entity.handle(new EntityInput.LookedUp(null), entityClock);
    }

    @Override
    public Leases leases() {
        return leases;
    }

    @Override
    public void answer(Object caller, Object answer) {
        answers.add(answer);
        ((EntityCalls.Call) caller).end((EntityAnswer) answer);
    }

    @Override
    public void call(Function<Store, CompletionStage<EntityInput>> call) {
        lookups++;
    }

    @Override
    public void askOwner(String owner, UniqueValues.Value value) {}

    @Override
    public void write(Stored stored) {}

    @Override
    public void publish(Stored stored) {}

    @Override
    public void giveUp(Store.Claim claim) {}

    @Override
    public void stop() {}
}
