package kontor.store.embedded;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import kontor.kernel.backend.OldMessages;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A write can come between the scan of old messages and their deletion. */
final class PruningRaceTest {
    @Test
    void aRunThatIsRetriedAfterTheScanKeepsItsMessage(@TempDir Path folder) {
        try (var store = EmbeddedStore.open(folder, List.of(THING), SHARDS, Settings.standard())) {
            var events = List.of(accepted("retried", 1), accepted("over", 2), accepted("new", 200));
            await(store.write(new ShardRecord(0, 1, 1, events)));
            var retry = new ShardEvent.Moved(run("retried", 0, message("retried", "x", 1), RunState.RUNNING, null));

            long deleted = prune(
                    store.backend().shardRows().oldMessages(at(100)),
                    () -> await(store.write(new ShardRecord(0, 2, 1, List.of(retry)))));

            assertThat(deleted).isEqualTo(1);
            assertThat(await(store.parked("retried"))).isPresent();
            assertThat(await(store.parked("over"))).isEmpty();
        }
    }

    private static ShardEvent accepted(String id, long second) {
        var message = message(id, "x", second);
        return new ShardEvent.Accepted(message, List.of(run(id, 0, message, RunState.CANCELLED, null)));
    }

    private static <M> long prune(OldMessages<M> messages, Runnable between) {
        var candidates = await(messages.next(10)).candidates();
        assertThat(candidates).hasSize(2);
        between.run();
        return await(messages.delete(candidates));
    }
}
