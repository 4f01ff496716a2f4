package kontor.store.personal;

import static java.util.Objects.requireNonNull;
import static kontor.kernel.port.Futures.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.EntityEvent;
import kontor.kernel.entity.EntityState;
import kontor.kernel.message.Ids;
import kontor.kernel.message.Outcome;
import kontor.kernel.model.Json;
import kontor.kernel.model.ModelBuilder;
import kontor.kernel.port.Store;
import kontor.kernel.port.Store.Aggregation;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.log.JointWrite;
import kontor.kernel.where.Filter;
import kontor.kernel.where.Filters;
import kontor.kernel.where.WaitAddress;
import kontor.kernel.where.WaitQueries;
import kontor.kernel.where.Wanted;
import kontor.sdk.Personal;
import kontor.sdk.words.Index;
import kontor.sdk.words.Noun;
import kontor.sdk.words.Verb;
import kontor.store.journal.JournalStore;
import kontor.store.journal.Pid;
import kontor.store.journal.Systems;
import kontor.testkit.contract.StoreFixtures;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

/** The guarantees of forgetting, over every store. */
public abstract class PersonalContract extends Guests {
    /** An empty store. */
    protected abstract JournalStore empty();

    /** The folder with all files that the store writes. */
    protected abstract Path files();

    private static List<String> nearest(PersonalStore store, float... vector) {
        return await(store.nearest("Guest", vector, Filter.EVERY, 5)).stream()
                .map(one -> one.row().id())
                .toList();
    }

    private static void record(JournalStore store, String guest, ShardEvent... events) {
        int shard = Ids.shard(guest, StoreFixtures.SHARDS);
        long epoch = await(store.own(shard));
        await(store.write(new ShardRecord(shard, await(store.sequence(shard)) + 1, epoch, List.of(events))));
    }

    private static ShardEvent.Awaiting waitFor(int step, String field, String value) {
        var wanted = Map.of(field, Json.text(Json.of(value)));
        return new ShardEvent.Awaiting(
                "r-a", step, "Guest.arrives", wanted, StoreFixtures.at(0), WaitAddress.of("Guest.arrives", wanted));
    }

    private static List<Integer> woken(PersonalStore store, Arrival arrival) {
        var queries = new WaitQueries(MODEL, store);
        var messages = List.of(StoreFixtures.message("m", "Guest.arrives", arrival.id(), Json.of(arrival), 5));
        return queries.matches(await(queries.candidates("Guest.arrives", messages)), messages, Wanted::matches).stream()
                .map(match -> match.waiting().step())
                .toList();
    }

    @Test
    void aWaitForAPersonalValueIsFoundAtAnAddressThatNoGuessLeadsTo() throws IOException {
        var ada = "Ada-" + UUID.randomUUID();
        var wait = waitFor(1, "name", ada);
        try (var store = node(empty())) {
            arrive(store, "a", ada, "attic");
            record(store, "a", wait, waitFor(2, "name", "Bob"));

            assertThat(woken(store, new Arrival("x", ada))).containsExactly(1);
            assertThat(await(store.inner().waiting("Guest.arrives")))
                    .extracting(stored -> requireNonNull(stored.address()).digest())
                    .doesNotContain(requireNonNull(wait.address()).digest());
            assertThat(anyFileHas(files(), ada)).isFalse();

            await(store.forget("Guest", "a"));
            assertThat(woken(store, new Arrival("x", ada))).isEmpty();
        }
    }

    @Test
    void waitsFromBeforeEncryptionOrBeforeAddressesOutliveAPersonWhomTheyDoNotName() {
        var old = waitFor(2, "id", "z");
        try (var store = node(empty())) {
            arrive(store, "a", "Ada", "attic");
            record(store.inner(), "a", waitFor(1, "id", "z"));
            record(store, "a", new ShardEvent.Awaiting(old.run(), old.step(), old.type(), old.equals(), old.since()));
            await(store.forget("Guest", "a"));

            record(store, "a", new ShardEvent.WaitFiled(old.run(), old.step(), requireNonNull(old.address()), 0));

            assertThat(woken(store, new Arrival("z", "Zoe"))).containsExactlyInAnyOrder(1, 2);
        }
    }

    @Test
    void aLargeDelayedMessageIsReadWhenItIsDueAndLosesAPersonWhoWasForgottenMeanwhile() {
        var name = "Ada".repeat(200);
        int shard = Ids.shard("a", StoreFixtures.SHARDS);
        var due = StoreFixtures.at(9_000);
        try (var store = node(empty())) {
            arrive(store, "a", name, "attic");
            record(
                    store,
                    "a",
                    new ShardEvent.Delayed(
                            StoreFixtures.message("later", "Guest.arrives", "a", Json.of(new Arrival("a", name)), 3),
                            due));
            assertThat(await(store.outlines(shard, StoreFixtures.at(0), due))).hasSize(1);
            assertThat(await(store.delayed(shard, due, "later")).toString()).contains(name);

            await(store.forget("Guest", "a"));

            assertThat(await(store.delayed(shard, due, "later")).orElseThrow().toString())
                    .doesNotContain(name);
        }
    }

    @Test
    void theReadJournalDecryptsAndEvenAStreamUnderWayLosesAForgottenPerson() {
        try (var store = node(empty())) {
            var guest = EntityState.NONE;
            var events = new ArrayList<ShardEvent>();
            for (int i = 1; i <= 50; i++) {
                var state = (ObjectNode) Json.of(new Guest("a", "Ada " + i, BigDecimal.ONE, "room " + i));
                var command = i == 1 ? new EntityCommand.Create(state) : new EntityCommand.Put(state);
                var stored = StoreFixtures.stored(GUEST, "a", guest, command, i);
                events.add(new ShardEvent.EntityWritten(stored));
                guest = stored.after();
            }
            int shard = Ids.shard("a", StoreFixtures.SHARDS);
            await(store.write(new ShardRecord(shard, 1, await(store.own(shard)), events)));
            var system = Systems.over(store);
            try {
                var changes = Systems.journal(system)
                        .currentEventsByPersistenceId(Pid.entity("Guest", "a"), 0, Long.MAX_VALUE)
                        .map(envelope -> ((EntityEvent) envelope.event()).change());

                // When she is forgotten, the consumer has the first event, and an operator of the stream may hold the
                // second.
                var read = await(changes.mapAsync(
                                1,
                                change -> change.path("room").asText().equals("room 1")
                                        ? store.forget("Guest", "a").thenApply(_ -> change)
                                        : CompletableFuture.completedStage(change))
                        .runWith(Sink.seq(), system));

                assertThat(read.getFirst().path("name").asText()).isEqualTo("Ada 1");
                assertThat(read.subList(2, 50).toString()).doesNotContain("Ada").contains("room 3", "room 50");
                assertThat(await(changes.runWith(Sink.seq(), system))
                                .getFirst()
                                .get("name")
                                .isNull())
                        .isTrue();
            } finally {
                Systems.stop(system);
            }
        }
    }

    @Test
    void noFileEverHasAPersonAndForgettingErasesOnlyThem() throws IOException {
        var ada = "Ada-" + UUID.randomUUID();
        var room = "Room-" + UUID.randomUUID();
        try (var store = node(empty())) {
            arrive(store, "a", ada, room);
            arrive(store, "b", "Bob", "attic");
            await(store.embed("Guest", "a", 1, new float[] {1, 0}));
            await(store.embed("Guest", "b", 1, new float[] {0, 1}));
            var total = new Aggregation(Aggregation.Function.SUM, "debt", null);
            assertThat(shown(store, "a")).contains("Dear " + ada, "12.50");
            assertThat(nearest(store, 1, 0.1f)).containsExactly("a", "b");
            assertThat(await(store.ids("Guest", Filters.parse(Json.parse("{\"debt\":12.5}"), GUEST), "a", 5)))
                    .containsExactly("b");
            var named = Filters.parse(Json.parse("{\"$or\":[{\"name\":\"Bob\"},{\"name\":\"Nobody\"}]}"), GUEST);
            assertThat(await(store.ids("Guest", named, null, 5))).containsExactly("b");
            assertThat(await(store.aggregate("Guest", Filter.EVERY, total, 1))
                            .getFirst()
                            .value())
                    .isEqualByComparingTo("25");
            assertThat(await(store.claim(new Store.Claim("Guest", "name", ada, "c", 1))))
                    .contains("a");
            assertThat(await(store.problems(null))).isEmpty();

            assertThat(await(store.forget("Guest", "a"))).isEqualTo(Outcome.done());

            assertThat(shown(store, "a")).doesNotContain(ada, "12.50").contains(room);
            assertThat(shown(store, "b")).contains("Dear Bob");
            assertThat(nearest(store, 1, 0.1f)).containsExactly("b");
            assertThat(await(store.claim(new Store.Claim("Guest", "name", ada, "c", 1))))
                    .isEmpty();
            assertThat(await(store.problems(null))).isEmpty();
            assertThat(anyFileHas(files(), room))
                    .as("the search finds what is not personal")
                    .isTrue();
            assertThat(anyFileHas(files(), ada)).isFalse();
        }
    }

    /** A row that belongs to a guest. */
    public record Stay(
            String id, String guest, @Personal(of = "guest") String wish) {}

    /** A row that belongs to a guest through another one. */
    public record Meal(
            String id, String stay, @Personal(of = "stay") String diet) {}

    private static final class StayWords implements Index {
        @Override
        public List<Noun<?>> nouns() {
            return List.of(
                    new Noun<>("Guest", Guest.class), new Noun<>("Stay", Stay.class), new Noun<>("Meal", Meal.class));
        }

        @Override
        public List<Verb<?>> verbs() {
            return List.of();
        }
    }

    @Test
    void aValueBelongsToItsPersonThroughARowOfTheSameJointWrite() throws IOException {
        var model = ModelBuilder.build(List.of(new StayWords()), List.of(), _ -> "");
        var diet = "diet-" + UUID.randomUUID();
        try (var store = node(empty())) {
            Assumptions.assumeTrue(store.joinsWrites(), "the store has no transactions across shards");
            store.adopt(model);
            arrive(store, "a", "Ada", "attic");
            var segments = Stream.of(new Stay("s", "a", "quiet"), new Meal("m", "s", diet))
                    .map(row -> {
                        var state = (ObjectNode) Json.of(row);
                        var stored = StoreFixtures.stored(
                                requireNonNull(model.noun(row.getClass())),
                                state.path("id").asText(),
                                EntityState.NONE,
                                new EntityCommand.Create(state),
                                1);
                        int shard = stored.shard();
                        return new ShardRecord(
                                shard,
                                await(store.sequence(shard)) + 1,
                                await(store.own(shard)),
                                List.of(new ShardEvent.EntityWritten(stored)));
                    })
                    .toList();
            assertThat(segments).map(ShardRecord::shard).doesNotHaveDuplicates();
            await(store.write(new JointWrite(segments)));

            assertThat(await(store.entity("Meal", "m")).toString()).contains(diet);
            assertThat(anyFileHas(files(), diet)).isFalse();
            await(store.forget("Guest", "a"));
            assertThat(await(store.entity("Meal", "m")).toString()).doesNotContain(diet);
        }
    }
}
