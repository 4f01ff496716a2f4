package kontor.store.personal;

import java.util.function.Predicate;
import kontor.kernel.message.Ids;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;

/**
 * The keys that were destroyed for another person, as those of {@link RefusedSignups} are. Their own persons have not been erased, and
 * continue with a key of another name, because a destroyed name is never used again. All calls block.
 */
final class SpentKeys {
    private static final Mark UNSPENT = new Mark(false);

    private final PlainJournal journal;
    private final Predicate<String> isDestroyed;

    record Mark(boolean isSpent) {}

    SpentKeys(PlainJournal journal, Predicate<String> isDestroyed) {
        this.journal = journal;
        this.isDestroyed = isDestroyed;
    }

    private JournalDocument<Mark> of(String key) {
        return new JournalDocument<>(journal, JournalName.REFUSED.of("key|" + key), Mark.class, UNSPENT);
    }

    /** Returns the name of the key that a person has now. */
    String currentKey(String person) {
        var key = person;
        while (isDestroyed.test(key) && of(key).read().isSpent()) {
            key = Ids.hash("after", key);
        }
        return key;
    }

    /** Says, before a key is destroyed, whether its person remains. */
    void mark(String key, boolean isSpent) {
        if (of(key).read().isSpent() != isSpent) {
            of(key).update(_ -> new Mark(isSpent));
        }
    }
}
