package kontor.store.archive;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import kontor.kernel.archive.Bookmark;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.ItemReader;
import kontor.kernel.archive.ItemSink;
import kontor.kernel.archive.Items;
import kontor.kernel.archive.Key;
import kontor.store.journal.JournalStore;

/** Reads everything that a store holds as items, whichever nouns it was opened with, and while nodes write. All calls block. */
public final class StoreArchive {
    private final JournalItems journal;
    private final ItemReader rows;

    private StoreArchive(JournalItems journal, ItemReader rows) {
        this.journal = journal;
        this.rows = rows;
    }

    /** Returns the archive of a store beneath its encryption. */
    public static StoreArchive of(JournalStore store, int shards) {
        return new StoreArchive(new JournalItems(store.plain()), store.archive().reader(shards));
    }

    /** Passes on all items, in the order in which they are put. */
    public void walk(Consumer<Item> items) {
        walk(Bookmark.START, items::accept);
    }

    /** Passes on the items after a place, and the tables. */
    public void walk(Bookmark from, ItemSink sink) {
        journal.walk(from, sink);
        rows.walk(from, sink);
    }

    /** Returns the items with these keys in the order in which they are put, and {@link Item.Gone} for each that has none. */
    public List<Item> read(Collection<Key> keys) {
        var items = new ArrayList<>(
                journal.read(keys.stream().filter(JournalItems::has).toList()));
        items.addAll(
                rows.read(keys.stream().filter(key -> !JournalItems.has(key)).toList()));
        items.sort(Items.ORDER);
        return items;
    }
}
