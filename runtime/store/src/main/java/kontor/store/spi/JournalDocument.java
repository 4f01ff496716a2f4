package kontor.store.spi;

import static kontor.kernel.port.Futures.await;

import java.util.List;
import java.util.function.UnaryOperator;
import kontor.kernel.message.Wire;
import kontor.store.journal.PlainJournal;
import kontor.store.journal.PlainJournal.Entry;

/**
 * A small value in a store's journal that rarely changes. Each version is an entry, which only one node can append. All calls block.
 *
 * @param initial the value until the first change
 */
public record JournalDocument<T>(PlainJournal journal, String name, Class<T> type, T initial) {
    private static final int PAGE = 100;

    public T read() {
        return valueOf(newest());
    }

    /** Applies a change to the newest version, and writes nothing if the value stays the same. Returns the result. */
    public T update(UnaryOperator<T> change) {
        while (true) {
            var entries = newest();
            var before = valueOf(entries);
            var after = change.apply(before);
            long next = entries.isEmpty() ? 1 : entries.getLast().sequence() + 1;
            if (after.equals(before) || Journals.tryAppend(journal, name, next, Wire.write(after, type))) {
                return after;
            }
        }
    }

    // On Cassandra a very late write can lower the highest number, so the entries after it are read, too.
    private List<Entry> newest() {
        return await(journal.read(name, Math.max(1, await(journal.highest(name))), Long.MAX_VALUE, PAGE));
    }

    private T valueOf(List<Entry> entries) {
        return entries.isEmpty()
                ? initial
                : Wire.read(entries.getLast().payload().bytes(), type);
    }
}
