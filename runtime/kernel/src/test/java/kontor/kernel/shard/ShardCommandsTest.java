package kontor.kernel.shard;

import static kontor.sdk.Do.minutes;
import static kontor.sdk.Do.on;
import static kontor.sdk.Do.seconds;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import kontor.kernel.message.Envelope;
import kontor.kernel.message.Message;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Model;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.RunHost.End;
import kontor.kernel.run.RunHost.Suspension;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.Effect.Result;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import kontor.kernel.words.$;
import kontor.kernel.words.Item.Quoted;
import kontor.kernel.words.Warehouse;
import kontor.sdk.Business;
import kontor.sdk.Retry;
import kontor.sdk.Rule;
import org.junit.jupiter.api.Test;

class ShardCommandsTest {
    static final class Shop implements Business {
        final Rule greet = on($.Item.seen, seen -> {}).serial().retry(Retry.times(2));
        final Rule count = on($.Item.seen, seen -> {}).parallel();
        final Rule quote = on($.Item.quote, asked -> new Quoted(1, null));
    }

    private static final Model MODEL = Warehouse.model(Shop.class);
    private static final End THREW = new End.Threw("KON-5001", "oh");

    private final ShardHarness harness = ShardHarness.of(MODEL, 1);

    private List<Result> results() {
        return harness.effects(Effect.Submitted.class).getFirst().results();
    }

    private String greet(String message) {
        return harness.run("Shop.greet", message);
    }

    private String greeting() {
        harness.submit(ShardHarness.seen("m1", "i1"));
        return greet("m1");
    }

    // --- messages

    @Test
    void aMessageStartsOneRunOfEachRuleThatListens() {
        harness.submit(ShardHarness.seen("m1", "i1"));

        assertThat(harness.events(ShardEvent.Accepted.class)).hasSize(1);
        assertThat(harness.started()).containsExactly(greet("m1"), harness.run("Shop.count", "m1"));
        assertThat(results()).singleElement().isInstanceOf(Result.Taken.class);
    }

    @Test
    void theSameMessageAgainIsADuplicateAndAnotherUnderItsIdAConflict() {
        harness.submit(ShardHarness.seen("m1", "i1"));

        harness.submit(ShardHarness.seen("m1", "i1"), ShardHarness.seen("m1", "i2"), ShardHarness.seen("m2", "i2"));

        assertThat(results())
                .hasExactlyElementsOfTypes(Result.Duplicate.class, Result.Conflict.class, Result.Taken.class);
        assertThat(harness.started()).hasSize(4);
    }

    @Test
    void aSerialRulesRunsForOneSubjectTakeTurns() {
        harness.submit(ShardHarness.seen("m1", "i1"), ShardHarness.seen("m2", "i1"), ShardHarness.seen("m3", "i2"));

        assertThat(harness.started()).contains(greet("m1"), greet("m3")).doesNotContain(greet("m2"));
        assertThat(harness.started()).contains(harness.run("Shop.count", "m1"), harness.run("Shop.count", "m2"));
        harness.returns(greet("m3"));
        assertThat(harness.started()).doesNotContain(greet("m2"));
        harness.returns(greet("m1"));
        assertThat(harness.started()).last().isEqualTo(greet("m2"));
    }

    private void delivered(long... sequences) {
        var envelopes = new ArrayList<Outgoing>();
        for (var sequence : sequences) {
            var message = ShardHarness.seen("r9." + sequence, "i" + sequence);
            envelopes.add(new Outgoing(0, sequence, new Envelope.Sent(message)));
        }
        harness.tell(new ShardCommand.Deliver(2, envelopes));
    }

    private void acknowledges(long sequence) {
        assertThat(harness.effects(Effect.Acknowledge.class)).containsExactly(new Effect.Acknowledge(2, sequence));
    }

    @Test
    void anEnvelopeThatComesTwiceIsTakenOnce() {
        delivered(1, 2);
        assertThat(harness.events(ShardEvent.Accepted.class)).hasSize(2);
        assertThat(harness.events(ShardEvent.Taken.class)).containsExactly(new ShardEvent.Taken(2, 2));
        acknowledges(2);

        delivered(1, 2);
        assertThat(harness.events(ShardEvent.class)).isEmpty();
        acknowledges(2);
    }

    @Test
    void anEnvelopeAfterAGapIsNotTakenBeforeTheGapIsFilled() {
        delivered(1, 3);
        assertThat(harness.events(ShardEvent.Accepted.class)).hasSize(1);
        acknowledges(1);

        delivered(2, 3);
        assertThat(harness.events(ShardEvent.Accepted.class)).hasSize(2);
        acknowledges(3);
    }

    @Test
    void theAnswerToACommandIsPostedToTheShardThatAsks() {
        var away = ShardHarness.of(MODEL, 4);
        var replyTo = new Message.ReplyTo(3, "r9", 5, List.of());
        away.submit(ShardHarness.message("m1", "Item.quote", "i1", replyTo));

        var value = Warehouse.json("{'total':7,'code':null}");
        away.ends(away.run("Shop.quote", "m1"), new End.Returned(value));

        var reply = new Envelope.Reply("r9", 5, new Outcome.Done(value));
        assertThat(away.events(ShardEvent.Posted.class)).containsExactly(new ShardEvent.Posted(3, 1, reply));
        assertThat(away.effects(Effect.Post.class))
                .containsExactly(new Effect.Post(3, List.of(new Outgoing(3, 1, reply))));
    }

    // --- failing

    @Test
    void aRunThatThrewIsRetriedAfterAPauseAndFailsAfterItsLastAttempt() {
        var run = greeting();

        harness.ends(run, THREW);
        var wakeAt = harness.now.plus(Retry.times(2).pause(1));
        assertThat(harness.state(run)).isEqualTo(RunState.RETRYING);
        assertThat(harness.record(run).wakeAt()).isEqualTo(wakeAt);
        assertThat(harness.record(run).error()).isEqualTo(new Outcome.Refused("KON-5001", "oh"));
        assertThat(harness.effects(Effect.Timer.class)).containsExactly(new Effect.Timer(new Due(wakeAt, run, null)));

        harness.now = wakeAt;
        harness.wakes(run);
        assertThat(harness.state(run)).isEqualTo(RunState.RUNNING);
        assertThat(harness.record(run).attempts()).isEqualTo(2);

        harness.ends(run, THREW);
        assertThat(harness.state(run)).isEqualTo(RunState.FAILED);
        assertThat(harness.record(run).endedAt()).isEqualTo(wakeAt);
    }

    @Test
    void aRunThatWasStoppedFailsAtOnce() {
        var run = greeting();

        harness.ends(run, new End.Stopped("KON-5104", "no"));

        assertThat(harness.state(run)).isEqualTo(RunState.FAILED);
        assertThat(harness.record(run).error()).isEqualTo(new Outcome.Refused("KON-5104", "no"));
    }

    @Test
    void anUnreachableStoreCausesARetryThatIsNotCounted() {
        var run = greeting();

        for (int i = 0; i < 5; i++) {
            harness.ends(run, new End.Unreachable("the store"));
            assertThat(harness.state(run)).isEqualTo(RunState.RETRYING);
            harness.passes(seconds(2));
            harness.wakes(run);
            assertThat(harness.record(run).attempts()).isEqualTo(1);
        }
    }

    // --- waiting

    @Test
    void aSleepingRunContinuesWhenItsTimeHasCome() {
        var run = greeting();
        var until = harness.now.plus(minutes(5));

        harness.suspends(run, ShardHarness.step(0, "sleep"), new Suspension.Sleep(until));
        assertThat(harness.state(run)).isEqualTo(RunState.SLEEPING);
        assertThat(harness.record(run).wakeAt()).isEqualTo(until);

        harness.wakes(run);
        assertThat(harness.state(run)).as("too early").isEqualTo(RunState.SLEEPING);
        harness.now = until;
        harness.wakes(run);
        assertThat(harness.state(run)).isEqualTo(RunState.RUNNING);
        var ticket = harness.effects(Effect.Start.class).getFirst().ticket();
        assertThat(ticket.steps()).singleElement().satisfies(step -> {
            assertThat(step.outcome()).isEqualTo(Outcome.done());
            assertThat(step.endedAt()).isEqualTo(until);
        });
    }

    @Test
    void aSleepingRunLeavesItsTurnToTheNext() {
        harness.submit(ShardHarness.seen("m1", "i1"), ShardHarness.seen("m2", "i1"));

        harness.suspends(
                greet("m1"), ShardHarness.step(0, "sleep"), new Suspension.Sleep(harness.now.plus(minutes(5))));

        assertThat(harness.started()).last().isEqualTo(greet("m2"));
    }
}
