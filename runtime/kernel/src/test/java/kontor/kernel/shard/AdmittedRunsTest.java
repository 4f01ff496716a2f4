package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.shard.ShardSnapshot.ActiveRun;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** One run executes, and another waits for its permit. The record with both is under way. */
class AdmittedRunsTest implements ShardDriver.Host {
    private final List<ShardRecord> records = new ArrayList<>();
    private final List<Effect> released = new ArrayList<>();
    private final ShardDriver driver = new ShardDriver(
            new ShardMachine(
                    new ShardMachine.Settings(0, 1, 100, 2, 2),
                    Warehouse.model(Limited.class),
                    ShardSnapshot.empty(0),
                    () -> 0),
            ShardSnapshot.empty(0),
            1,
            ShardHarness.AT,
            this);
    private ActiveRun queued;

    public static final class Limited implements Business {
        final Rule seen = on($.Item.seen, _ -> {}).concurrency(1);
    }

    @BeforeEach
    void submitBoth() {
        var second = ShardHarness.seen("m2", "i2");
        tell(new ShardCommand.Submit(List.of(ShardHarness.seen("m1", "i1"), second), false, "waiter"));
        driver.flush();
        for (var event : records.getFirst().events()) {
            if (event instanceof ShardEvent.Moved(var run) && run.message().equals("m2")) {
                queued = new ActiveRun(run, second, List.of());
            }
        }
    }

    private void tell(ShardCommand command) {
        driver.handle(command, ShardHarness.AT);
        driver.proceed();
    }

    private void endFirst() {
        var start = (Effect.Start) released.getFirst();
        released.clear();
        tell(new ShardCommand.Finish(
                start.ticket().run().id(), start.token(), ShardHarness.NOTHING, new End.Returned(Json.of(null))));
    }

    @Test
    void aStoredRunIsReadAtOnceAndItsPermitSharesTheRecordOfItsFirstCall() {
        driver.written();

        endFirst();
        assertThat(released).containsExactly(new Effect.LoadNow(queued.run().id()));
        tell(new ShardCommand.Loaded(queued));
        assertThat(released).last().isInstanceOf(Effect.Start.class);
        assertThat(records).hasSize(1);

        tell(new ShardCommand.Sync("call"));
        assertThat(released).doesNotContain(new Effect.Synced("call"));
        driver.written();
        assertThat(released).contains(new Effect.Synced("call"));
        assertThat(records).hasSize(2);
    }

    @Test
    void aRunThatIsStillBeingWrittenIsReadAfterThat() {
        endFirst();
        assertThat(released).isEmpty();

        driver.written();
        driver.written();
        assertThat(released).contains(new Effect.Load(queued.run().id()));
    }

    @Test
    void aReadThatFailsHoldsNoRecordBack() {
        driver.written();
        endFirst();

        tell(new ShardCommand.NotLoaded(queued.run().id(), false));

        assertThat(records).hasSize(2);
    }

    @Override
    public void write(ShardRecord record) {
        records.add(record);
    }

    @Override
    public void release(Out decisions) {
        released.addAll(decisions.effects());
    }

    @Override
    public void retryLater() {
        throw new AssertionError("the store has room");
    }

    @Override
    public void unanswered(Object waiter) {
        throw new AssertionError("the shard has stopped");
    }

    @Override
    public void stop() {
        throw new AssertionError("the shard has stopped");
    }
}
