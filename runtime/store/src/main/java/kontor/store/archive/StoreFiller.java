package kontor.store.archive;

import static kontor.kernel.port.Futures.await;

import java.util.Collection;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import kontor.kernel.archive.Item;
import kontor.kernel.archive.ItemWriter;
import kontor.kernel.model.NounModel;
import kontor.store.journal.JournalStore;
import kontor.store.journal.MovedPositions;
import org.jspecify.annotations.Nullable;

/** Puts items into a store on which no node runs. It continues where an earlier filler of that store has stopped. All calls block. */
public final class StoreFiller {
    private final JournalStore store;
    private final int shards;
    private final Supplier<Collection<NounModel>> declared;
    private final IntSupplier moves;
    private @Nullable Rows rows;

    private record Rows(ItemWriter writer, MovedPositions positions) {}

    /**
     * Creates a filler. Its suppliers are asked only after the journal's items, so they may read the store's journal.
     *
     * @param declared returns the nouns of the newest release, as they are stored
     * @param moves returns the number of moves that the data has been through before
     */
    public StoreFiller(JournalStore store, int shards, Supplier<Collection<NounModel>> declared, IntSupplier moves) {
        this.store = store;
        this.shards = shards;
        this.declared = declared;
        this.moves = moves;
    }

    /** Puts some items durably; see {@link ItemWriter#put}. */
    public void put(List<Item> items) {
        new JournalItems(store.plain()).put(items);
        var others =
                items.stream().filter(item -> !JournalItems.has(item.key())).toList();
        if (!others.isEmpty()) {
            var renumbered = rows().writer().put(others);
            if (!renumbered.isEmpty()) {
                await(rows().positions().add(renumbered));
            }
        }
    }

    /** Waits until the store gives each new message a position after those that were put. */
    public void finish() {
        rows().writer().finish();
    }

    private Rows rows() {
        if (rows == null) {
            var positions = new MovedPositions(store.plain(), moves.getAsInt());
            rows = new Rows(store.archive().writer(shards, declared, await(positions.upTo(Long.MAX_VALUE))), positions);
        }
        return rows;
    }
}
