package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Outcome.Refused;
import kontor.kernel.model.Json;
import kontor.kernel.model.Model;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardMachine.Settings;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

/** An acknowledged cancellation always takes effect. */
class CancellingTest {
    static final class Shop implements Business {
        final Rule seen = on($.Item.seen, seen -> {});
    }

    private static final Model MODEL = Warehouse.model(Shop.class);

    /** One shard, so that the pages of an each come back to it. */
    private final ShardFixture fixture = new ShardFixture(new Settings(0, 1, 9, 3, 2), MODEL, ShardSnapshot.empty(0));

    private String run() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        return fixture.runIds().getFirst();
    }

    private void operate(String run, Operation operation) {
        fixture.tell(new ShardCommand.Operate(fixture.active(run), operation, "ada", "waiter"));
    }

    private static ShardFixture after(ActiveRun run) {
        var none = ShardSnapshot.empty(0);
        var snapshot = new ShardSnapshot(
                0,
                1,
                List.of(run),
                none.pending(),
                none.outbox(),
                none.posted(),
                none.taken(),
                none.delayed(),
                none.each(),
                none.schedules(),
                none.waiting(),
                none.pages());
        return new ShardFixture(new Settings(0, 1, 9, 3, 2), MODEL, snapshot);
    }

    @Test
    void anExecutingRunIsCancelledEvenIfTheNodeDiesBeforeItsNextStep() {
        var run = run();
        operate(run, Operation.CANCEL);
        assertThat(fixture.effects(Effect.Operated.class)).singleElement();
        assertThat(fixture.run(run).operations())
                .as("durable before the answer")
                .containsExactly(new OperationRecord(Operation.CANCEL, "ada", fixture.now));

        var then = after(fixture.active(run));
        assertThat(then.state(run)).isEqualTo(RunState.CANCELLED);
        assertThat(then.effects(Effect.Start.class)).isEmpty();
    }

    @Test
    void aFailedRunIsDismissedAndItsErrorStays() {
        var run = run();
        fixture.finish(run, new End.Stopped("KON-5104", "too many steps"));
        operate(run, Operation.CANCEL);
        assertThat(fixture.effects(Effect.Operated.class))
                .containsExactly(new Effect.Operated("waiter", RunState.CANCELLED, null));
        assertThat(fixture.run(run))
                .extracting(RunRecord::state, RunRecord::error)
                .containsExactly(RunState.CANCELLED, new Refused("KON-5104", "too many steps"));
        operate(run, Operation.RETRY);
        assertThat(fixture.state(run)).isEqualTo(RunState.CANCELLED);
    }

    private String parent() {
        var parent = run();
        fixture.suspend(parent, new Suspension.Each(0, "Item", Json.object()), ShardFixture.open(0, "each", "Item"));
        fixture.tell(new ShardCommand.PageRead(fixture.active(parent), 0, List.of("a", "b", "c")));
        assertThat(fixture.runIds()).hasSize(4);
        return parent;
    }

    @Test
    void theRowsOfACancelledEachAreCancelledWhereverTheyAre() {
        var parent = parent();
        var rows = fixture.runIds().subList(1, 4);
        fixture.finish(rows.get(0), new End.Returned(Json.of(null)));
        fixture.suspend(
                rows.get(1), new Suspension.Sleep(fixture.now.plusSeconds(60)), ShardFixture.open(1, "sleep", null));

        operate(parent, Operation.CANCEL);
        assertThat(fixture.state(parent)).isEqualTo(RunState.CANCELLED);
        assertThat(fixture.events(ShardEvent.Cancelling.class))
                .as("a row that is not in memory is cancelled even after a crash")
                .extracting(ShardEvent.Cancelling::run)
                .containsExactly(rows.get(0), rows.get(1));
        fixture.tell(new ShardCommand.Loaded(fixture.active(rows.get(0))));
        fixture.tell(new ShardCommand.Loaded(fixture.active(rows.get(1))));
        fixture.tell(new ShardCommand.Record(rows.get(2), fixture.token(rows.get(2)), ShardFixture.NOTHING));

        assertThat(rows)
                .extracting(fixture::state)
                .containsExactly(RunState.COMPLETED, RunState.CANCELLED, RunState.CANCELLED);
    }

    @Test
    void whenPagesAreOnOtherShardsTheyAreToldOfTheCancellation() {
        var apart = new ShardFixture(MODEL, 0);
        apart.submit(ShardFixture.seen("m2", "i1"));
        var parent = apart.runIds().getFirst();
        apart.suspend(parent, new Suspension.Each(0, "Item", Json.object()), ShardFixture.open(0, "each", "Item"));
        apart.tell(new ShardCommand.PageRead(apart.active(parent), 0, List.of("a", "b", "c")));
        apart.tell(new ShardCommand.Operate(apart.active(parent), Operation.CANCEL, "ada", "waiter"));
        assertThat(apart.events(ShardEvent.Posted.class))
                .extracting(ShardEvent.Posted::envelope)
                .containsExactly(new Envelope.PageCancelled(parent, 0, 0, "ada"));
    }

    @Test
    void aRunWhoseRowsFailedNamesThem() {
        var parent = parent();
        var rows = fixture.runIds().subList(1, 4);
        fixture.finish(rows.get(0), new End.Returned(Json.of(null)));
        fixture.finish(rows.get(1), new End.Stopped("KON-2500", "no"));
        fixture.finish(rows.get(2), new End.Returned(Json.of(null)));
        fixture.tell(new ShardCommand.PageRead(fixture.active(parent), 0, List.of()));
        fixture.tell(new ShardCommand.Loaded(fixture.active(parent)));
        fixture.finish(parent, new End.Returned(Json.of(null)));

        assertThat(fixture.state(parent)).isEqualTo(RunState.FAILED);
        assertThat(fixture.run(parent).error()).isNotNull().satisfies(error -> {
            assertThat(error.code()).isEqualTo("KON-5150");
            assertThat(error.detail()).contains("1 of 3 rows", "'b' with KON-2500 in run " + rows.get(1));
        });
    }
}
