package kontor.store.personal;

import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import kontor.kernel.entity.Entities;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityState;
import kontor.kernel.entity.HistoryCheckpoint;
import kontor.kernel.entity.PastState;
import kontor.kernel.message.Ids;
import kontor.kernel.model.Json;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal.Bounds;
import kontor.store.journal.PlainJournal.Snapshot;
import kontor.store.spi.CheckpointWriter;
import kontor.store.spi.JournalName;
import kontor.testkit.contract.StoreFixtures;
import org.jetbrains.annotations.ApiStatus;
import org.junit.jupiter.api.Test;

/** The checkpoints of histories with personal data, over every store. */
@ApiStatus.Internal
public abstract class CheckpointContract extends Guests {
    /** An empty store. */
    protected abstract JournalStore empty();

    private static void grow(PersonalStore store, String id, int versions) {
        var guest = await(store.entity("Guest", id)).orElse(EntityState.NONE);
        var events = new ArrayList<ShardEvent>();
        for (int i = (int) guest.version() + 1; i <= versions; i++) {
            var state = (ObjectNode) Json.of(new Guest(id, "Ada " + i / 70, BigDecimal.ONE, "room " + i));
            var stored = StoreFixtures.stored(GUEST, id, guest, new EntityCommand.Put(state), i);
            events.add(new ShardEvent.EntityWritten(stored));
            guest = stored.after();
        }
        int shard = Ids.shard(id, StoreFixtures.SHARDS);
        long epoch = await(store.own(shard));
        await(store.write(new ShardRecord(shard, await(store.sequence(shard)) + 1, epoch, events)));
    }

    private static void assertCheckpoint(PersonalStore store, String id, int version) {
        var events = await(store.history("Guest", id, 0, version + 1));
        assertThat(await(store.checkpoint(GUEST, id, version + 1L)).isOf(events.get(version - 1)))
                .isTrue();
        var past = new PastState(store, GUEST, id);
        assertThat(Entities.fold(GUEST, EntityState.NONE, events))
                .isEqualTo(await(past.at(version + 1L)))
                .isEqualTo(await(past.at(events.getLast().time())));
    }

    @Test
    void aGrowingHistoryGetsCheckpointsThatKeepNothingOfAForgottenPerson() {
        try (var store = node(empty())) {
            var writer = new CheckpointWriter(store.inner(), MODEL::nouns);
            grow(store, "a", 205);
            writer.writeDue();
            assertCheckpoint(store, "a", 100);

            await(store.forget("Guest", "a"));

            assertCheckpoint(store, "a", 200);
            assertThat(await(new PastState(store, GUEST, "a").at(200)).toString())
                    .contains("room 200")
                    .doesNotContain("Ada ");
        }
    }

    @Test
    void checkpointsThatAreFoldedFromPassingWritesEqualThoseOfTheStoredEvents() {
        try (var store = node(empty())) {
            var writer = new CheckpointWriter(store.inner(), MODEL::nouns);
            for (int versions : List.of(103, 150, 305)) {
                grow(store, "a", versions);
                writer.writeDue();
            }
            assertCheckpoint(store, "a", 200);
            assertCheckpoint(store, "a", 300);
        }
    }

    @Test
    void aHistoryWithoutCheckpointsGetsThemFromOneSweepOrAfterARead() {
        try (var store = node(empty())) {
            new CheckpointWriter(store.inner(), MODEL::nouns).sweep();
            grow(store, "read", 102);
            grow(store, "swept", 102);
            var writer = new CheckpointWriter(store.inner(), MODEL::nouns);

            writer.sweep();
            assertThat(await(store.forPeople().checkpoint(GUEST, "read", 101))).isEqualTo(HistoryCheckpoint.START);
            writer.writeDue();
            assertCheckpoint(store, "read", 100);

            writer.sweepAgain();
            assertCheckpoint(store, "swept", 100);
        }
    }

    @Test
    void theCheckpointsOfAnotherHistoryAreReplaced() {
        try (var store = node(empty())) {
            var writer = new CheckpointWriter(store.inner(), MODEL::nouns);
            grow(store, "a", 100);
            writer.writeDue();
            var foreign = await(store.plain().load(nameOf("a"), new Bounds(100, 100, 0, 0)))
                    .orElseThrow();
            await(store.plain().save(new Snapshot(nameOf("b"), 100, 0, foreign.payload(), null)));

            grow(store, "b", 102);
            writer.writeDue();

            assertCheckpoint(store, "b", 100);
        }
    }

    private static String nameOf(String id) {
        return JournalName.HISTORY.of(Ids.hash("Guest", id));
    }
}
