package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.flow.GateId;
import kontor.kernel.flow.GateSignal;
import kontor.kernel.flow.GateSignal.Member;
import kontor.kernel.flow.Pass;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Outcome;
import kontor.kernel.message.Wire;
import kontor.kernel.model.Json;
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

    @Test
    void aRunOfAnEarlierReleaseCompletesByThatReleasesSignal() {
        var stored = Wire.of(Json.parse("""
                {"kind":"pass","run":"r1","rule":"Shop.sync","held":0,"status":"queued","end":null,
                 "route":[{"gate":{"scope":"Shop.sync","name":"turn","key":""},"permits":1,"period":null}],
                 "terms":{"lane":"i1","priority":0,"item":null,"start":"FIRST","throttled":true,"exclusive":false}}
                """), FlowRow.class);
        var absorb = Wire.of(Json.parse("""
                {"kind":"flow","signal":{"kind":"absorb","run":"r1","by":"r0","batched":true}}
                """), Envelope.class);
        var none = ShardSnapshot.empty(0);
        var snapshot = new ShardSnapshot(
                0,
                0,
                none.active(),
                none.pending(),
                none.outbox(),
                none.posted(),
                none.taken(),
                none.delayed(),
                none.each(),
                none.schedules(),
                none.waiting(),
                none.pages(),
                List.of(stored),
                none.sleepers());
        var machine = new ShardMachine(
                new ShardMachine.Settings(0, 2, 100, 2, 2), Warehouse.model(One.Shop.class), snapshot, () -> 0);
        machine.recover(snapshot, ShardHarness.AT, new Out());

        var out = new Out();
        machine.handle(
                new ShardCommand.Deliver(1, List.of(new ShardSnapshot.Outgoing(0, 1, absorb))), ShardHarness.AT, out);

        var ending = ((Pass) stored).ending(new Outcome.Done(Json.object().put("batchedInto", "r0")));
        assertThat(out.events()).contains(new ShardEvent.FlowMoved(stored.name(), ending));
        assertThat(out.effects()).contains(new Effect.Load("r1"));
    }
}
