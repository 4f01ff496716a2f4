package kontor.testkit.memory;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import kontor.kernel.message.Envelope;
import kontor.kernel.port.Gateway.Operation;
import kontor.kernel.port.Store.Due;
import kontor.kernel.port.Store.Waiting;
import kontor.kernel.run.OperationRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.shard.ShardSnapshot.Outgoing;
import org.junit.jupiter.api.Test;

/** The choices of {@link kontor.kernel.backend.Recovery} that the contract leaves open. */
final class RecoveryTest {
    private final MemoryStore store = new MemoryStore(List.of(THING), SHARDS);

    private ShardSnapshot after(ShardEvent... events) {
        await(store.write(new ShardRecord(3, await(store.sequence(3)) + 1, 1, List.of(events))));
        return await(store.shard(3, at(100)));
    }

    private static ShardEvent sleeps(String id, long until) {
        var message = message(id, "x", 0);
        return new ShardEvent.Accepted(message, List.of(run(id, 3, message, RunState.SLEEPING, at(until))));
    }

    @Test
    void aSleepingRunIsOnlyATimerUnlessAnOperatorHasActedOnIt() {
        var cancel = new ShardEvent.Cancelling("cancelled", new OperationRecord(Operation.CANCEL, "ada", at(1)));
        var shard = after(sleeps("asleep", 100), sleeps("later", 101), sleeps("cancelled", 50), cancel);

        assertThat(shard.sleepers()).containsExactly(new Due(at(100), "asleep", null));
        assertThat(shard.active()).extracting(one -> one.run().id()).containsExactly("cancelled");
    }

    @Test
    void waitsAndTimersAreOrderedWhateverTheOrderOfTheirRows() {
        var shard = after(
                sleeps("b", 30),
                sleeps("a", 10),
                new ShardEvent.Awaiting("b", 1, "Thing.came", Map.of(), at(1)),
                new ShardEvent.Awaiting("a", 10, "Thing.came", Map.of(), at(1)),
                new ShardEvent.Awaiting("a", 9, "Thing.came", Map.of(), at(1)),
                new ShardEvent.Delayed(message("second", "x", 1), at(40)),
                new ShardEvent.Delayed(message("first", "x", 1), at(20)));

        assertThat(shard.waiting()).extracting(Waiting::step).containsExactly(9, 10, 1);
        assertThat(shard.delayed()).extracting(one -> one.message().id()).containsExactly("first", "second");
        assertThat(await(store.due(3, at(10), at(40)))).extracting(Due::at).containsExactly(at(20), at(30), at(40));
    }

    @Test
    void aLateAcknowledgementTakesNoSequenceBack() {
        var envelope = new Envelope.Sent(message("m", "x", 1));
        after(new ShardEvent.Posted(1, 1, envelope), new ShardEvent.Posted(1, 2, envelope), new ShardEvent.Taken(1, 7));
        assertThat(after(new ShardEvent.Delivered(1, 2), new ShardEvent.Delivered(1, 1))
                        .posted())
                .isEqualTo(Map.of(1, 2L));

        var shard = after(new ShardEvent.Posted(1, 3, envelope));
        assertThat(shard.outbox()).containsExactly(new Outgoing(1, 3, envelope));
        assertThat(shard.posted()).isEqualTo(Map.of(1, 3L));
        assertThat(shard.taken()).isEqualTo(Map.of(1, 7L));
        assertThat(await(store.shards())).containsExactly(3);
    }
}
