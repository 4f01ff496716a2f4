package kontor.store.spi;

import java.util.function.UnaryOperator;
import kontor.store.journal.PlainJournal;

/**
 * A small value in a store's journal that rarely changes. Each version is an entry, which only one node can append. All calls block.
 *
 * @param initial the value until the first change
 */
public record JournalDocument<T>(PlainJournal journal, String name, Class<T> type, T initial) {
    public T read() {
        return versions().value().orElse(initial);
    }

    /** Applies a change to the newest version, and writes nothing if the value stays the same. Returns the result. */
    public T update(UnaryOperator<T> change) {
        var versions = versions();
        while (true) {
            var current = versions.current();
            var before = current.value().orElse(initial);
            var after = change.apply(before);
            if (after.equals(before) || versions.tryWrite(current.number() + 1, after)) {
                return after;
            }
        }
    }

    /** Deletes the document, which then has its initial value again. */
    public void delete() {
        var versions = versions();
        versions.deleteUpTo(
                versions.newerThan(0).map(DocumentVersions.Version::number).orElse(0L));
    }

    private DocumentVersions<T> versions() {
        return new DocumentVersions<>(journal, name, type);
    }
}
