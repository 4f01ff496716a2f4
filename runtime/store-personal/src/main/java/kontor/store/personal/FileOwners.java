package kontor.store.personal;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalDocument;
import kontor.store.spi.JournalName;

/**
 * The person with whom each file is erased. A file has one owner, so that erasing one person costs no other person a file. The first
 * reservation or personal value decides. All calls block.
 */
final class FileOwners {
    private static final Owner NOBODY = new Owner(List.of(), false);

    private final PlainJournal journal;

    /**
     * The owner of a file.
     *
     * @param keys the names of the person's keys; an entity can belong to several persons
     * @param isLinked whether the file's key is linked to these, which cannot be taken back
     */
    record Owner(List<String> keys, boolean isLinked) {
        boolean isAmong(Set<String> persons) {
            return !Collections.disjoint(keys, persons);
        }
    }

    FileOwners(PlainJournal journal) {
        this.journal = journal;
    }

    private JournalDocument<Owner> of(String file) {
        return new JournalDocument<>(journal, JournalName.FILE_OWNER.of(file), Owner.class, NOBODY);
    }

    /** Returns whether these persons own the file now. */
    boolean reserve(String file, Set<String> persons) {
        return of(file).update(owner -> owner.keys.isEmpty() ? new Owner(List.copyOf(persons), false) : owner)
                .isAmong(persons);
    }

    void release(String file, Set<String> persons) {
        of(file).update(owner -> owner.isAmong(persons) && !owner.isLinked ? NOBODY : owner);
    }

    /** Returns those of the persons to whom the file's key is to be linked: none if it has another owner. */
    List<String> link(String file, Set<String> persons) {
        // A transaction reserves a file for only one of the persons whom it makes the entity belong to.
        var owner = of(file).update(before -> before.keys.isEmpty() || (!before.isLinked && before.isAmong(persons))
                ? new Owner(List.copyOf(persons), true)
                : before);
        return owner.keys.stream().filter(persons::contains).toList();
    }

    boolean isOwned(String file) {
        return !of(file).read().keys.isEmpty();
    }
}
