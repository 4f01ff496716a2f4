package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Progress;
import kontor.kernel.words.$;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.KontorException;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

class ShardDriverTest implements ShardDriver.Host {
    private final List<Effect.Start> started = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private final ShardDriver driver = new ShardDriver(
            new ShardMachine(
                    new ShardMachine.Settings(0, 1, 100, 2, 2),
                    Warehouse.model(Watching.class),
                    ShardSnapshot.empty(0),
                    () -> 0),
            ShardSnapshot.empty(0),
            1,
            ShardHarness.AT,
            this);

    public static final class Watching implements Business {
        final Rule seen = on($.Item.seen, _ -> {});
    }

    private void submit(String id) {
        driver.handle(new ShardCommand.Submit(List.of(ShardHarness.seen(id, "i1")), false, id), ShardHarness.AT);
        driver.flush();
    }

    @Test
    void decisionsDuringAWriteShareTheNextRecordAndAreAnsweredAfterIt() {
        submit("a");
        submit("b");
        submit("c");
        driver.written();
        driver.written();
        assertThat(told).containsExactly("write 1", "accepted a", "write 2", "accepted b", "accepted c");
    }

    @Test
    void aShardThatMovesWritesItsDecisionsAndTellsLaterCallersAtOnce() {
        submit("a");
        driver.stop();
        driver.handle(new ShardCommand.Pause("rule", true, "pause"), ShardHarness.AT);
        driver.handle(new ShardCommand.TickNow("rule", "tick"), ShardHarness.AT);
        driver.written();
        assertThat(told).containsExactly("write 1", "unanswered pause", "unanswered tick", "accepted a", "stop");
    }

    @Test
    void aShardThatMovesFirstAnswersTheOperationsThatWaitForTheirRuns() {
        driver.handle(new ShardCommand.OperateRun("run", Operation.WAKE, null, "wake"), ShardHarness.AT);
        assertThat(driver.stopAfterOperations()).isFalse();
        assertThat(told).isEmpty();

        driver.handle(new ShardCommand.NotLoaded("run", true), ShardHarness.AT);
        driver.proceed();
        driver.stop();
        assertThat(told).containsExactly(ShardMachine.noRun("run").code() + " wake", "stop");
    }

    @Test
    void aShardThatCanWaitNoLongerReportsItsOperationsAsUnanswered() {
        driver.handle(new ShardCommand.OperateRun("run", Operation.WAKE, null, "wake"), ShardHarness.AT);
        driver.stopAfterOperations();
        driver.stop();
        assertThat(told).containsExactly("unanswered wake", "stop");
    }

    @Test
    void aShardWithoutOperationsStopsAtOnce() {
        assertThat(driver.stopAfterOperations()).isTrue();
        assertThat(told).containsExactly("stop");
    }

    @Test
    void aRefusedRecordEndsTheShardAndReleasesNothing() {
        submit("a");
        submit("b");
        driver.refused(new KontorException("KON-3020", "fenced"));
        assertThat(told).containsExactly("write 1", "unanswered a", "unanswered b", "stop");
    }

    @Test
    void aFullDiskIsReportedToEveryCallerAndTheRecordIsKept() {
        submit("a");
        driver.refused(new KontorException(Store.DISK_FULL, "full"));
        submit("b");
        driver.retry();
        assertThat(told).containsExactly("write 1", "KON-3505 a", "later", "KON-3505 b", "write 1");
    }

    @Test
    void aMessageItsRunAndItsAnswerAreOneRecord() {
        driver.handle(new ShardCommand.Submit(List.of(ShardHarness.seen("a", "i1")), false, "a"), ShardHarness.AT);
        assertThat(driver.proceed()).as("held back").isTrue();
        assertThat(told).isEmpty();

        for (var start : List.copyOf(started)) {
            driver.handle(
                    new ShardCommand.Finish(
                            start.ticket().run().id(),
                            start.token(),
                            new Progress(List.of(), List.of()),
                            new End.Returned(Json.of(1))),
                    ShardHarness.AT);
        }
        assertThat(driver.proceed()).isFalse();
        driver.written();
        assertThat(told).containsExactly("write 1", "accepted a");
    }

    @Override
    public void write(ShardRecord record) {
        told.add("write " + record.sequence());
    }

    @Override
    public void release(Out decisions) {
        for (var effect : decisions.effects()) {
            if (effect instanceof Effect.Start start) {
                started.add(start);
            } else if (effect instanceof Effect.Submitted submitted) {
                told.add("accepted " + submitted.waiter());
            } else if (effect instanceof Effect.Operated operated) {
                told.add(operated.refused().code() + " " + operated.waiter());
            }
        }
    }

    @Override
    public void retryLater() {
        told.add("later");
    }

    @Override
    public void unanswered(Object waiter) {
        told.add("unanswered " + waiter);
    }

    @Override
    public void stop() {
        told.add("stop");
    }
}
