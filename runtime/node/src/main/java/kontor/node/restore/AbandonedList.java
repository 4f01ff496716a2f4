package kontor.node.restore;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import kontor.kernel.message.Wire;
import kontor.kernel.port.NodePause.Item;
import kontor.kernel.port.NodePause.Listing;
import kontor.kernel.port.NodePause.Origin;
import kontor.kernel.port.NodePause.Restore;
import kontor.kernel.port.Store.Page;
import kontor.kernel.release.Inventory;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal.Entry;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;
import org.jspecify.annotations.Nullable;

/** The list of the last restore, in the store's journal: an entry for each item, and a head that makes them count. All calls block. */
final class AbandonedList {
    private static final String ITEMS = JournalName.ABANDONED_ITEMS.text();
    private static final int PAGE = 100;
    private static final int BATCH_BYTES = 256 * 1024;

    private final JournalStore store;

    /** A restore, whose items have the numbers above {@code after}, up to {@code last}. */
    record Head(Restore restore, long after, long last) {}

    /** An item without its details, and the two values that they are made of: see {@link Details}. */
    record Row(
            Item item, @Nullable JsonNode request, @Nullable JsonNode answer) {}

    AbandonedList(JournalStore store) {
        this.store = store;
    }

    @Nullable
    Head head() {
        return heads().value().orElse(null);
    }

    private DocumentVersions<Head> heads() {
        return new DocumentVersions<>(store.plain(), JournalName.ABANDONED, Head.class);
    }

    Listing read(long after, int limit) {
        var head = head();
        if (head == null) {
            return new Listing(null, List.of(), null);
        }
        var page = rows(head, after, limit);
        return new Listing(
                head.restore(), page.items().stream().map(this::shown).toList(), page.cursor());
    }

    /** Returns the rows in their order; a page at a time is in memory. */
    Stream<Row> rows(Head head) {
        return Inventory.paged(cursor -> rows(head, cursor == null ? 0 : Long.parseLong(cursor), PAGE));
    }

    private Page<Row> rows(Head head, long after, int limit) {
        var entries = after >= head.last()
                ? List.<Entry>of()
                : await(store.plain().read(ITEMS, Math.max(after, head.after()) + 1, head.last(), limit));
        var isLast = entries.isEmpty() || entries.getLast().sequence() == head.last();
        return new Page<>(
                entries.stream()
                        .map(entry -> Wire.read(entry.payload().bytes(), Row.class))
                        .toList(),
                isLast ? null : Long.toString(entries.getLast().sequence()));
    }

    private Item shown(Row row) {
        var item = row.item();
        return new Item(
                item.kind(),
                item.time(),
                item.target(),
                item.outcome(),
                item.run(),
                item.rule(),
                Details.shown(store, row.request(), row.answer()),
                item.repeats(),
                item.origin() == null ? null : withState(item.origin()));
    }

    private Origin withState(Origin origin) {
        var state = await(store.asStored().run(origin.run()))
                .map(found -> found.run().state());
        return new Origin(origin.run(), origin.rule(), origin.subject(), state.orElse(null));
    }

    /** Writes a new list, which replaces the last one when it is finished. */
    final class Writer {
        private final long after = await(store.plain().highest(ITEMS));
        private final String writer = UUID.randomUUID().toString();
        private final List<Entry> batch = new ArrayList<>();
        private long last = after;
        private int bytes;

        void add(Row row) {
            var payload = Wire.write(row, Row.class);
            batch.add(new Entry(ITEMS, ++last, 0, writer, "", Journals.packed(payload), null));
            bytes += payload.length;
            if (batch.size() == PAGE || bytes >= BATCH_BYTES) {
                flush();
            }
        }

        private void flush() {
            if (!batch.isEmpty()) {
                await(store.plain().append(List.copyOf(batch)));
                batch.clear();
                bytes = 0;
            }
        }

        void finish(Restore restore) {
            flush();
            heads().write(heads().highest() + 1, new Head(restore, after, last));
            if (after > 0) {
                await(store.plain().delete(ITEMS, after));
            }
        }
    }
}
