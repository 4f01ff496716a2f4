package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.message.Envelope;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

/** Moments of flow control that a rehearsal cannot bring about. */
class PassesTest {
    interface One {
        final class Shop implements Business {
            final Rule sync = on($.Item.seen, _ -> {}).concurrency(1);
        }
    }

    interface Two {
        final class Shop implements Business {
            final Rule sync = on($.Item.seen, _ -> {}).concurrency(2);
        }
    }

    @Test
    void aLimitThatADeploymentRaisesAdmitsRunsWithoutARestart() {
        var machine = new ShardMachine(
                new ShardMachine.Settings(0, 1, 100, 2, 2),
                Warehouse.model(One.Shop.class),
                ShardSnapshot.empty(0),
                () -> 0);
        var messages =
                List.of(ShardHarness.seen("m1", "i1"), ShardHarness.seen("m2", "i2"), ShardHarness.seen("m3", "i3"));
        machine.handle(new ShardCommand.Submit(messages, false, "waiter"), ShardHarness.AT, new Out());
        assertThat(machine.queued()).isEqualTo(Map.of("Shop.sync", 2L));

        var out = new Out();
        machine.deploy(Warehouse.model(Two.Shop.class), ShardHarness.AT, out);
        assertThat(machine.queued()).isEqualTo(Map.of("Shop.sync", 1L));
        assertThat(out.effects()).filteredOn(Effect.Load.class::isInstance).hasSize(1);
    }

    @Test
    void aBatchThatReachesACancelledRunSendsItsOtherRunsBackToTheGate() {
        var harness = ShardHarness.of(Warehouse.EMPTY, 2);
        var batch = List.of(new Member("cancelled", 0, "/events", "m1"), new Member("other", 1, "/events", "m2"));
        var admit =
                new Envelope.Flow(new GateSignal.Admit(new GateId("Shop.sync", GateId.TURN, ""), "cancelled", batch));
        harness.tell(new ShardCommand.Deliver(1, List.of(new ShardSnapshot.Outgoing(0, 1, admit))));
        assertThat(harness.events(ShardEvent.Posted.class))
                .containsExactly(new ShardEvent.Posted(1, 1, new Envelope.Flow(new GateSignal.Requeue("other"))));
    }
}
