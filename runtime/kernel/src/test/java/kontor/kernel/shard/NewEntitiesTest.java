package kontor.kernel.shard;

import static kontor.kernel.words.Warehouse.ITEM;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityWrites;
import kontor.kernel.entity.StepKey;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.UniqueValues;
import kontor.kernel.message.Cause;
import kontor.kernel.message.LogicalClock;
import kontor.kernel.model.Json;
import kontor.kernel.model.NounModel;
import kontor.kernel.model.Shapes;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost;
import kontor.kernel.run.RunHost.EntityAnswer;
import kontor.kernel.run.RunHost.EntityRequest;
import kontor.kernel.shard.entities.EntityRouting;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Unique;
import kontor.sdk.words.Noun;
import org.junit.jupiter.api.Test;

/** An entity has one writer: the run that creates it, or its actor. */
class NewEntitiesTest {
    private static final Instant NOW = Instant.parse("2026-11-01T10:00:00Z");
    private static final EntityCommand CREATE = new EntityCommand.Create(Warehouse.item("{'stock':1}"));
    private static final StepKey NEXT_STEP = new StepKey("r1", 1, "h");
    private static final Store UNUSED = (Store)
            Proxy.newProxyInstance(Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, _) -> {
                throw new AssertionError("the store was asked: " + method);
            });

    private final List<ShardCommand> log = new ArrayList<>();
    private final NewEntities entities = new Incarnation(0, 1, UNUSED, log::add).newEntities();
    private final EntityWrites writes = new EntityWrites(Warehouse.EMPTY, new LogicalClock(), 0, 1);

    record Badge(String id, @Unique String number) {}

    private static EntityRequest step(EntityCommand command, boolean first) {
        return new EntityRequest(ITEM, "i1", command, new StepKey("r1", 0, "h"), first, Cause.UNKNOWN, 1, NOW, false);
    }

    private NewEntities.Reservation reserve() {
        return entities.reserve(step(CREATE, true));
    }

    private Stored create() {
        assertThat(reserve().decide(writes, NOW).complete()).isInstanceOf(EntityAnswer.Done.class);
        return ((ShardCommand.Append) log.getFirst()).stored();
    }

    @Test
    void anAbandonedRequestCreatesNothingAndLeavesTheIdFree() {
        var shard = new Incarnation(0, 1, UNUSED, log::add);
        var call = shard.calls().begin(step(CREATE, true), RunHost.PATIENCE, () -> NOW);
        call.giveUp();
        var onlyAClock = (EntityRouting.Host) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {EntityRouting.Host.class}, (_, _, _) -> NOW);

        var answer = new EntityRouting(onlyAClock, call.request()).inside(new EntityRouting.Owner(shard, writes));

        assertThat(answer).isCompletedWithValueMatching(EntityAnswer.Stale.class::isInstance);
        assertThat(shard.newEntities().reserve(step(CREATE, true))).isNotNull();
    }

    @Test
    void aRunAppendsTheFirstEventOfANewEntity() {
        assertThat(create().event().version()).isOne();
    }

    @Test
    void anActorThatStartsMeanwhileTakesTheStep() {
        var reservation = reserve();
        entities.load(Warehouse.EMPTY, ITEM, "i1");
        entities.unload(ITEM, "i1");

        assertThat(reservation.decide(writes, NOW).complete()).isNull();
        assertThat(log).isEmpty();
    }

    @Test
    void soDoesOneThatIsAskedAboutAClaimOfTheCreation() {
        var badge = new NounModel("Badge", new Noun<>("Badge", Badge.class), Shapes.struct(Badge.class), false, "test");
        var create = new EntityCommand.Create(Json.object().put("id", "b1").put("number", "7"));
        var creation = entities.reserve(
                        new EntityRequest(badge, "b1", create, NEXT_STEP, true, Cause.UNKNOWN, 1, NOW, false))
                .decide(writes, NOW);
        assertThat(creation.claims())
                .containsExactly(UniqueValues.claim(badge, "b1", new UniqueValues.Value("number", "7"), 1, 1));

        entities.load(Warehouse.EMPTY, badge, "b1");

        assertThat(creation.complete()).isNull();
        assertThat(log).isEmpty();
    }

    @Test
    void anIdIsReservedForOneRunAtATime() {
        var reservation = reserve();
        assertThat(reserve()).isNull();

        reservation.release();
        assertThat(reserve()).isNotNull();
    }

    @Test
    void anIdIsNotReservedWhileItsActorLives() {
        entities.load(Warehouse.EMPTY, ITEM, "i1");
        assertThat(reserve()).isNull();

        entities.unload(ITEM, "i1");
        assertThat(reserve()).isNotNull();
    }

    @Test
    void untilTheStoreHasTheFirstEventNoRunReservesTheIdAndTheActorBeginsWithIt() {
        var created = create().after();

        assertThat(reserve()).isNull();
        assertThat(entities.load(Warehouse.EMPTY, ITEM, "i1").toCompletableFuture())
                .isCompletedWithValue(created);
    }

    @Test
    void retriesAndStepsThatCannotCreateAreForTheActor() {
        assertThat(entities.reserve(step(CREATE, false))).isNull();
        assertThat(entities.reserve(step(new EntityCommand.Update(List.of(), false), true)))
                .isNull();
        assertThat(entities.reserve(step(new EntityCommand.Delete(), true))).isNull();
    }

    @Test
    void theActorOfANewEntityLooksInItsHistoryOnlyForRetries() {
        var state = create().after();
        var attempts = entities.earlierTries(ITEM, "i1", state);

        assertThat(attempts.mustLook(state, NEXT_STEP, true, NOW)).isFalse();
        assertThat(attempts.mustLook(state, NEXT_STEP, false, NOW)).isTrue();
        assertThat(entities.earlierTries(ITEM, "created elsewhere", state).mustLook(state, NEXT_STEP, true, NOW))
                .isTrue();
    }
}
