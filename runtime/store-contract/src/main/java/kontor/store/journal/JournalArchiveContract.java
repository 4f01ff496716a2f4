package kontor.store.journal;

import static kontor.testkit.contract.StoreFixtures.SHARDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.Items;
import kontor.kernel.archive.Key;
import kontor.store.archive.StoreArchive;
import kontor.store.archive.StoreFiller;
import kontor.testkit.contract.ArchiveContract;
import org.junit.jupiter.api.Test;

/** The plain journal is read as items and filled from them. */
public interface JournalArchiveContract extends ArchiveContract {
    private static Item document(String name, boolean snapshot, long sequence) {
        var payload = new Item.Packed(4, "type", (name + sequence).getBytes(StandardCharsets.UTF_8));
        return new Item.Document(
                name, snapshot, sequence, 7, snapshot ? "" : "writer", "", payload, sequence == 5 ? payload : null);
    }

    private static List<String> texts(List<Item> items) {
        return items.stream()
                .filter(item -> !(item instanceof Item.Table))
                .map(item -> new String(Items.write(item), StandardCharsets.UTF_8))
                .toList();
    }

    private void put(List<Item> items) {
        new StoreFiller((JournalStore) store(), SHARDS, List::of, () -> 0).put(items);
    }

    @Test
    default void eventsSnapshotsAndHighestNumbersComeBackAsTheyWerePut() {
        var items = new ArrayList<>(List.of(
                document("kept", false, 4),
                document("kept", false, 5),
                new Item.Journal("kept", 5, 3),
                new Item.Journal("emptied", 9, 9),
                document("jar", true, 0),
                document("jar", true, 5)));
        IntStream.range(0, 70).forEach(i -> items.add(document("vector " + i, true, 1)));
        put(items);
        put(items);

        var walked = new ArrayList<Item>();
        StoreArchive.of((JournalStore) store(), SHARDS).walk(walked::add);

        assertThat(texts(walked)).containsExactlyInAnyOrderElementsOf(texts(items));
    }

    @Test
    default void laterItemsDeleteEventsAndSnapshots() {
        put(List.of(document("a", false, 1), document("a", true, 1), document("a", true, 2)));

        var later = List.of(document("a", false, 2), new Item.Journal("a", 2, 1), new Item.Snapshots("a", List.of(2L)));
        put(later);

        var first = new Key.Document("a", false, 1);
        var keys = new ArrayList<Key>(List.of(first));
        later.forEach(item -> keys.add(item.key()));
        var read = StoreArchive.of((JournalStore) store(), SHARDS).read(keys);
        assertThat(read.getFirst()).isEqualTo(new Item.Gone(first));
        assertThat(texts(read.subList(1, read.size()))).isEqualTo(texts(later));
    }
}
