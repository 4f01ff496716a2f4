package kontor.store.personal;

import java.util.function.Predicate;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;

/** Tells a command whether a file of a store is forgotten. Internal. */
public final class ForgottenFiles implements Predicate<String>, AutoCloseable {
    private final KeyCache keys;

    public ForgottenFiles(JournalStore store, PersonalSettings settings) {
        this(store.plain(), settings);
    }

    public ForgottenFiles(PlainJournal journal, PersonalSettings settings) {
        this.keys = new KeyCache(settings, journal, false, false, null);
    }

    @Override
    public boolean test(String id) {
        return keys.registry().folder() != null && keys.isForgotten(PersonalFiles.keyOf(id));
    }

    @Override
    public void close() {
        keys.close();
    }
}
