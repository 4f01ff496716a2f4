package kontor.kernel.shard;

import static kontor.sdk.Do.on;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.port.Gateway.RunView;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.words.$;
import kontor.kernel.words.Item.Quoted;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

/** The answers to callers that submit messages, and when they come. */
class RunWaitersTest {
    static final class Shop implements Business {
        final Rule quote = on($.Item.quote, asked -> new Quoted(1, null));
        final Rule hears = on($.Item.quote.accepted(), asked -> {});
        final Rule seen = on($.Item.seen, seen -> {});
    }

    private final ShardFixture fixture = new ShardFixture(Warehouse.model(Shop.class), 0);

    private static Message quote(String id, String item) {
        return ShardFixture.message(id, "Item.quote", item, Warehouse.json("{'item':'" + item + "','amount':1}"));
    }

    private void submitAndWait(Message... messages) {
        fixture.tell(new ShardCommand.Submit(List.of(messages), true, "waiter"));
    }

    private List<Result> told() {
        return fixture.effects(Effect.Submitted.class)
                .flatMap(submitted -> submitted.results().stream())
                .toList();
    }

    private Result.Taken taken() {
        return (Result.Taken) told().getFirst();
    }

    private String run(String rule) {
        return fixture.runs.values().stream()
                .filter(run -> run.rule().equals("Shop." + rule))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private void ends(String rule) {
        fixture.finish(run(rule), new End.Returned(Warehouse.json("{'total':7,'code':'hush'}")));
    }

    @Test
    void withoutWaitingTheAnswerComesAtOnce() {
        fixture.submit(quote("m1", "i1"));

        assertThat(taken().done()).isFalse();
        assertThat(taken().answer()).isNull();
        assertThat(taken().runs()).extracting(RunView::state).containsExactly(RunState.RUNNING, RunState.RUNNING);
    }

    @Test
    void aWaitingCallerGetsTheAnswerWithItsSecretsWhenAllRunsHaveEnded() {
        submitAndWait(quote("m1", "i1"));
        assertThat(told()).isEmpty();
        ends("quote");
        assertThat(told()).as("another rule is executing").isEmpty();
        ends("hears");

        assertThat(taken().done()).isTrue();
        assertThat(taken().answer()).isEqualTo(new Outcome.Done(Warehouse.json("{'total':7,'code':'hush'}")));
        assertThat(Json.text(Json.of(fixture.run(run("quote")).result()))).isEqualTo("{\"total\":7,\"code\":null}");
    }

    @Test
    void aCallerThatWaitsForSeveralMessagesIsAnsweredOnceInTheirOrder() {
        submitAndWait(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m2", "i2"));
        fixture.finish(fixture.runIds().getLast(), new End.Returned(Json.of(null)));
        assertThat(told()).isEmpty();
        fixture.finish(fixture.runIds().getFirst(), new End.Returned(Json.of(null)));

        assertThat(told())
                .extracting(result -> ((Result.Taken) result).message().id())
                .containsExactly("m1", "m2");
    }

    @Test
    void aRetriedRunIsWaitedForAndARefusedOneIsReportedWithTheReason() {
        submitAndWait(ShardFixture.seen("m1", "i1"));
        fixture.finish(run("seen"), new End.Threw("KON-5001", "oh"));
        assertThat(told()).isEmpty();
        fixture.wake(run("seen"), Duration.ofSeconds(1));
        fixture.finish(run("seen"), new End.Stopped("KON-2500", "no"));

        assertThat(taken().done()).isTrue();
        assertThat(taken().runs()).singleElement().satisfies(run -> {
            assertThat(run.state()).isEqualTo(RunState.REFUSED);
            assertThat(run.error()).isEqualTo(new Outcome.Refused("KON-2500", "no"));
        });
    }

    @Test
    void aCallerThatStopsWaitingGetsTheCurrentStatesAndNothingMore() {
        submitAndWait(ShardFixture.seen("m1", "i1"));
        fixture.suspend(
                run("seen"), new Suspension.Sleep(fixture.now.plusSeconds(60)), ShardFixture.open(0, "sleep", null));
        fixture.tell(new ShardCommand.StopWaiting("waiter"));

        assertThat(taken().done()).isFalse();
        assertThat(taken().runs()).extracting(RunView::state).containsExactly(RunState.SLEEPING);
        fixture.wake(run("seen"), Duration.ofSeconds(61));
        fixture.finish(run("seen"), new End.Returned(Json.of(null)));
        assertThat(told()).isEmpty();
        fixture.tell(new ShardCommand.StopWaiting("waiter"));
        assertThat(told()).isEmpty();
    }

    @Test
    void aMessageWithoutListenersIsDoneAtOnce() {
        submitAndWait(ShardFixture.message("m1", "Item.moved", "i1", Warehouse.json("{'item':'i1','by':null}")));

        assertThat(taken().done()).isTrue();
        assertThat(taken().runs()).isEmpty();
    }

    @Test
    void theSameIdIsADuplicateAndWithAnotherBodyAConflict() {
        fixture.submit(ShardFixture.seen("m1", "i1"));
        fixture.submit(ShardFixture.seen("m1", "i1"), ShardFixture.seen("m1", "i2"));

        assertThat(told().get(0)).isInstanceOf(Result.Duplicate.class);
        assertThat(told().get(1)).isInstanceOf(Result.Conflict.class);
        assertThat(fixture.last.events()).isEmpty();
    }

    @Test
    void aFullShardRefusesMessagesFromOutside() {
        for (int i = 0; i < 5; i++) {
            fixture.submit(ShardFixture.seen("m" + i, "i" + i));
        }
        fixture.submit(ShardFixture.seen("m9", "i9"));

        assertThat(told()).singleElement().isInstanceOf(Result.Full.class);
        assertThat(fixture.last.events()).isEmpty();
    }
}
