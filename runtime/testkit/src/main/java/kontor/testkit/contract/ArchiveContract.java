package kontor.testkit.contract;

import static kontor.testkit.contract.ArchiveFixtures.SHARD;
import static kontor.testkit.contract.ArchiveFixtures.fill;
import static kontor.testkit.contract.ArchiveFixtures.items;
import static kontor.testkit.contract.ArchiveFixtures.texts;
import static kontor.testkit.contract.ArchiveFixtures.writer;
import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static kontor.testkit.contract.StoreFixtures.THING;
import static kontor.testkit.contract.StoreFixtures.at;
import static kontor.testkit.contract.StoreFixtures.created;
import static kontor.testkit.contract.StoreFixtures.message;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import kontor.kernel.archive.Archive;
import kontor.kernel.archive.Bookmark;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.ItemSink;
import kontor.kernel.archive.Items;
import kontor.kernel.archive.Key;
import kontor.kernel.backend.Parallel;
import kontor.kernel.entity.EntityCommand;
import kontor.kernel.entity.Stored;
import kontor.kernel.entity.Tombstone;
import kontor.kernel.flow.FlowRow;
import kontor.kernel.message.Ids;
import kontor.kernel.port.Store;
import kontor.kernel.run.RunState;
import kontor.kernel.shard.ShardEvent;
import kontor.kernel.shard.ShardRecord;
import kontor.kernel.shard.ShardSnapshot;
import kontor.kernel.where.Filter;
import kontor.testkit.memory.MemoryStore;
import org.junit.jupiter.api.Test;

/** A store is read as items and filled from them. The memory store is on the other side. */
public interface ArchiveContract extends StoreUnderTest {
    Archive archive();

    private static MemoryStore filled() {
        var store = new MemoryStore(List.of(THING), SHARDS);
        fill(store);
        return store;
    }

    /** Returns a shard with its rows of flow control and transactions sorted, because a store may give them in any order. */
    private ShardSnapshot snapshot(Store store, int shard) {
        var read = got(store.shard(shard, at(100_000_000)));
        var flow =
                read.flow().stream().sorted(Comparator.comparing(FlowRow::name)).toList();
        return new ShardSnapshot(
                read.shard(),
                read.sequence(),
                read.active(),
                read.pending(),
                read.outbox(),
                read.posted(),
                read.taken(),
                read.delayed(),
                read.each(),
                read.schedules(),
                read.waiting(),
                read.pages(),
                flow,
                read.sleepers());
    }

    private void answersLike(Store other) {
        for (int shard = 0; shard < SHARDS; shard++) {
            assertThat(snapshot(store(), shard)).isEqualTo(snapshot(other, shard));
        }
        for (var id : List.of("a", "p", "gone")) {
            assertThat(got(store().entity("Thing", id))).isEqualTo(got(other.entity("Thing", id)));
            assertThat(got(store().history("Thing", id, 0, 9))).isEqualTo(got(other.history("Thing", id, 0, 9)));
        }
        assertThat(got(store().run("r-3"))).isEqualTo(got(other.run("r-3")));
        assertThat(got(store().count("Thing", Filter.EVERY))).isEqualTo(2);
        assertThat(got(store().openRuns())).isEqualTo(got(other.openRuns()));
        assertThat(got(store().countRuns(RunState.COMPLETED, null, 9)))
                .isEqualTo(got(other.countRuns(RunState.COMPLETED, null, 9)));
        assertThat(got(store().waiting("Thing.asked"))).isEqualTo(got(other.waiting("Thing.asked")));
        assertThat(got(store().schedules())).isEqualTo(got(other.schedules()));
        assertThat(texts(items(archive())))
                .containsExactlyInAnyOrderElementsOf(texts(items(((MemoryStore) other).archive())));
    }

    @Test
    default void aWalkGivesTheSameItemsInEveryStore() {
        fill(store());

        var items = items(archive());

        assertThat(texts(items)).containsExactlyInAnyOrderElementsOf(texts(items(filled().archive())));
        assertThat(items.stream().<Class<?>>map(Item::getClass).distinct()).hasSize(7);
    }

    @Test
    default void aStoreThatIsFilledFromItemsAnswersLikeTheirSourceEvenIfTheyArePutTwice() {
        var source = filled();

        writer(archive()).put(items(source.archive()));
        writer(archive()).put(items(source.archive()));

        answersLike(source);
    }

    @Test
    default void theKeysOfWritesNameEverythingThatHasChanged() {
        fill(store());
        var copy = new MemoryStore(List.of(), SHARDS);
        var writer = writer(copy.archive());
        writer.put(items(archive()));

        writer.put(changed(store(), archive()));

        answersLike(copy);
    }

    @Test
    default void laterItemsReplaceEarlierOnes() {
        var source = filled();
        var writer = writer(archive());
        writer.put(items(source.archive()));

        writer.put(changed(source, source.archive()));

        answersLike(source);
    }

    /** Changes a store that was filled, and reads the changes by their keys. */
    private List<Item> changed(Store store, Archive archive) {
        var keys = new LinkedHashSet<Key>();
        for (var write : ArchiveFixtures.changes()) {
            got(store.write(write));
            archive.keys(write).forEach(key -> keys.add(Items.key(Items.write(key))));
        }
        for (var claim : List.of(ArchiveFixtures.CLAIM, ArchiveFixtures.claim("p", "Pia", 7))) {
            got(store.release(claim));
            keys.add(archive.key(claim));
        }
        got(store.claim(ArchiveFixtures.claim("a", "Pia", 7)));
        got(store.embed("Thing", "p", 2, new float[] {1, 0, 0}));
        keys.add(archive.vectorKey("Thing", "p"));
        return archive.reader(SHARDS).read(keys).stream()
                .map(item -> Items.item(Items.write(item)))
                .sorted(Items.ORDER)
                .toList();
    }

    @Test
    default void theTargetGoesOnInItsOwnEpochs() {
        writer(archive()).put(items(filled().archive()));
        long epoch = got(store().own(SHARD));

        write(new ShardRecord(SHARD, 3, epoch, List.of(new ShardEvent.Undelayed("later"))));
        got(store().release(ArchiveFixtures.claim("a", "Ada", 1)));

        assertThat(got(store().shard(SHARD, at(100_000_000))).delayed()).isEmpty();
        assertThat(got(store().claimant(ArchiveFixtures.CLAIM))).isEmpty();
    }

    @Test
    default void messagesOfOneInstantKeepTheirOrderWhateverTheirShards() {
        var messages = IntStream.range(0, 40)
                .mapToObj(i -> message("m-" + i, "s-" + i / 2, i == 20 ? 0 : 1))
                .toList();
        var items = new ArrayList<Item>();
        messages.forEach(one ->
                items.add(new Item.Logged(Ids.shard(one.subject(), SHARDS), items.size() + 1L, one, false, List.of())));

        var renumbered = writer(archive()).put(items);

        var log = got(store().messagesAfter(0, 100));
        assertThat(log).map(Store.LoggedMessage::message).isEqualTo(messages);
        assertThat(log)
                .map(Store.LoggedMessage::position)
                .isEqualTo(renumbered.stream().map(one -> one.target()).toList());
    }

    @Test
    default void aWalkContinuesFromEachOfItsBookmarks() {
        fill(store());
        got(Parallel.each(
                StoreFixtures.ids(Parallel.PAGE + 1), 64, id -> store().write(created(id, "{'id': 'x'}", 9))));
        var all = new ArrayList<Item>();
        Map<Bookmark, Integer> marks = new LinkedHashMap<>();
        archive().reader(SHARDS).walk(Bookmark.START, new ItemSink() {
            @Override
            public void add(Item item) {
                all.add(item);
            }

            @Override
            public void reached(Bookmark place) {
                marks.put(place, all.size());
            }
        });
        // The first of each part, which is enough for a store with many partitions.
        var parts = new LinkedHashSet<Bookmark.Part>();
        marks.keySet().removeIf(mark -> !parts.add(mark.part()));

        assertThat(parts).hasSize(5);
        assertThat(all).filteredOn(Item.Event.class::isInstance).hasSize(Parallel.PAGE + 6);
        marks.forEach((mark, before) -> {
            var rest = new ArrayList<Item>();
            archive().reader(SHARDS).walk(mark, rest::add);
            assertThat(texts(rest)).as("after %s", mark).isEqualTo(texts(all.subList(before, all.size())));
        });
    }

    static Stored purged(Stored last, Tombstone leaves) {
        var purge = new EntityCommand.Purge(
                leaves, last.event().version(), last.event().time());
        return StoreFixtures.stored(THING, last.id(), last.after(), purge, 5_000);
    }

    @Test
    default void aPurgeLeavesOnlyItsTombstoneWhichIsVerifiedRebuiltAndCopied() {
        var history = StoreFixtures.versions("x", 1_010);
        history.stream().map(store()::write).toList().forEach(this::got);
        var purge = purged(history.getLast(), Tombstone.BARRING);
        write(purge);

        assertThat(got(store().history("Thing", "x", 0, 9))).containsExactly(purge.event());
        assertThat(got(store().deletedIds("Thing", null)).items()).containsExactly("x");
        assertThat(got(store().count("Thing", Filter.EVERY))).isZero();
        got(store().rebuild("Thing", _ -> {}));
        assertThat(got(store().entity("Thing", "x"))).contains(purge.after());

        var again = StoreFixtures.stored(
                THING, "x", purge.after(), new EntityCommand.Create(StoreFixtures.thing("{'id':'x'}")), 5_001);
        write(again);
        assertThat(got(store().applied("Thing", "x", history.get(500).event().key(), at(0))))
                .isEmpty();
        assertThat(got(store().problems(null))).isEmpty();
        var copy = new MemoryStore(List.of(), SHARDS);
        writer(copy.archive()).put(items(archive()));

        write(purged(again, Tombstone.NONE));
        assertThat(got(store().entity("Thing", "x"))).isEmpty();
        assertThat(got(store().history("Thing", "x", 0, 9))).isEmpty();
        writer(archive()).put(items(copy.archive()));
        assertThat(got(store().history("Thing", "x", 0, 9))).containsExactly(purge.event(), again.event());
        assertThat(got(store().entity("Thing", "x"))).contains(again.after());
    }

    @Test
    default void aPurgeTakesTheVectorAndANewEntityOfThatIdGetsItsOwn() {
        var old = new float[] {1, 0, 0};
        var own = new float[] {0, 1, 0};
        var history = StoreFixtures.versions("x", 40);
        history.stream().map(store()::write).toList().forEach(this::got);
        got(store().embed("Thing", "x", 40, old));
        var purge = purged(history.getLast(), Tombstone.BARRING);
        write(purge);
        got(store().embed("Thing", "x", 40, old));
        got(store().embed("Thing", "x", purge.event().version(), new float[] {0}));
        assertThat(items(archive())).noneMatch(Item.Vector.class::isInstance);

        var again = StoreFixtures.stored(
                THING, "x", purge.after(), new EntityCommand.Create(StoreFixtures.thing("{'id':'x'}")), 5_001);
        write(again);
        assertThat(got(store().nearest("Thing", old, Filter.EVERY, 1))).isEmpty();
        got(store().embed("Thing", "x", again.event().version(), old));
        assertThat(got(store().nearest("Thing", old, Filter.EVERY, 1))).hasSize(1);
        got(store().embed("Thing", "x", again.event().version(), own));
        got(store().embed("Thing", "x", 40, old));
        assertThat(got(store().nearest("Thing", own, Filter.EVERY, 1)))
                .singleElement()
                .matches(found -> found.score() > 0.99);

        var second = purged(again, Tombstone.PLAIN);
        write(second);
        write(purged(second, Tombstone.NONE));
        write(created("x", "{'id':'x'}", 6_000));
        assertThat(got(store().nearest("Thing", old, Filter.EVERY, 1))).isEmpty();
        got(store().embed("Thing", "x", 1, own));
        assertThat(got(store().nearest("Thing", own, Filter.EVERY, 1)))
                .singleElement()
                .matches(found -> found.score() > 0.99);
    }

    @Test
    default void anIdWhoseEntityHasLeftNothingBeginsAgainAtItsFirstVersion() {
        var first = created("x", "{'id':'x','views':7}", 1);
        write(first);
        write(purged(first, Tombstone.NONE));
        var second = created("x", "{'id':'x'}", 6_000);
        write(second);

        assertThat(got(store().entity("Thing", "x"))).contains(second.after());
        assertThat(got(store().history("Thing", "x", 0, 9))).containsExactly(second.event());
    }
}
