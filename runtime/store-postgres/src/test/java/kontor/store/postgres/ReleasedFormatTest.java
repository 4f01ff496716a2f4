package kontor.store.postgres;

import static kontor.kernel.port.Futures.await;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.message;
import static kontor.testkit.contract.StoreFixtures.updated;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import kontor.kernel.message.Message;
import kontor.kernel.model.Json;
import kontor.kernel.port.Store.Claim;
import kontor.kernel.port.Store.Due;
import kontor.kernel.run.RunRecord;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.where.Filters;
import kontor.testkit.contract.StoreFixtures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A dump of a small store of each format opens whole, and takes further writes. The dumps are never changed. */
@Tag("slow")
final class ReleasedFormatTest {
    @Test
    void aStoreOfFormat1OpensWhole() throws IOException {
        var settings = Schemas.fresh();
        try (var dump = getClass().getResourceAsStream("/released/postgres-format-1.sql")) {
            Schemas.query(settings, new String(dump.readAllBytes(), StandardCharsets.UTF_8));
        }
        try (var store = Schemas.open(settings, THING)) {
            long epoch = await(store.own(1));
            var shard = await(store.shard(1, at(1_000)));
            var where = Filters.parse(
                    Json.parse("{\"price\":1.5,\"tags\":{\"$contains\":\"new\"},\"day\":\"2026-11-01\"}"), THING);

            assertThat(shard.sleepers()).containsExactly(new Due(at(500), "r1", null));
            assertThat(List.of(shard.waiting(), shard.delayed(), shard.outbox(), shard.schedules()))
                    .allSatisfy(slots -> assertThat(slots).hasSize(1));
            assertThat(await(store.parked("r1")).orElseThrow().steps()).containsExactly(StoreFixtures.step(0, 2));
            assertThat(await(store.nearest("Thing", new float[] {1, 0}, where, 5)))
                    .hasSize(1);
            assertThat(await(store.claimant(new Claim("Thing", "name", "Lamp", "", 0))))
                    .contains("t1");
            assertThat(await(store.plain().highest("notes"))).isEqualTo(1);

            await(store.write(new ShardRecord(
                    1,
                    2,
                    epoch,
                    List.of(
                            new ShardEvent.Accepted(message("m3", "t1", 9), List.of()),
                            new ShardEvent.EntityWritten(updated(
                                    "t1", await(store.entity("Thing", "t1")).orElseThrow(), "{'views':2}", 9))))));

            var run = await(store.run("r1")).orElseThrow().run().with(RunState.COMPLETED, at(10), null, null, null);
            var end = List.<ShardEvent>of(
                    new ShardEvent.Stepped("r1", List.of(StoreFixtures.step(1, 9))), new ShardEvent.Moved(run));
            await(store.write(new ShardRecord(1, 3, epoch, end)));

            var ended = await(store.run("r1")).orElseThrow();
            assertThat(ended.run()).isEqualTo(run);
            assertThat(ended.steps()).containsExactly(StoreFixtures.step(0, 2), StoreFixtures.step(1, 9));
            assertThat(await(store.messagesAfter(0, 9)))
                    .extracting(one -> one.message().id())
                    .containsExactly("m1", "m3");
            assertThat(await(store.verify(_ -> {}))).isEmpty();
        }
    }

    @Test
    void aNewComponentOfAPackedRecordNeedsANewFormat() {
        assertThat(Message.class.getRecordComponents()).hasSize(11);
        // The last one may be missing, and a node that does not know it drops it safely: see EarlierNodes.
        assertThat(RunRecord.class.getRecordComponents()).hasSize(19);
    }
}
