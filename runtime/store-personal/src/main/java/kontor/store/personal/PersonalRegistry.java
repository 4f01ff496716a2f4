package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.JournalName;
import kontor.store.spi.Journals;
import org.jspecify.annotations.Nullable;

/**
 * The store's record of its personal data, in its plain journal: which key folder is its own, which fields are encrypted, and which keys
 * are destroyed. All calls block.
 */
final class PersonalRegistry {
    static final String ACTOR = JournalName.PERSONAL.text();
    private static final String FOLDER = "folder";
    private static final String FIELDS = "fields";
    private static final String FORGOTTEN = "forgotten";
    private static final String REMOVED = "removed";
    private static final int PAGE = 500;

    private final PlainJournal journal;
    private final Consumer<String> forgotten;
    private final Runnable removed;
    private final ReentrantLock lock = new ReentrantLock();
    private long sequence;
    private String removal = "";
    private volatile @Nullable String folder;
    private volatile Set<String> fields = Set.of();

    /** Creates a registry that reports each destroyed key and each removal of keys once, whichever node has recorded it. */
    PersonalRegistry(PlainJournal journal, Consumer<String> forgotten, Runnable removed) {
        this.journal = journal;
        this.forgotten = forgotten;
        this.removed = removed;
    }

    /** Returns the id of the key folder, or null if the store has never had personal data. */
    @Nullable
    String folder() {
        return folder;
    }

    Set<String> fields() {
        return fields;
    }

    /** Reads the new entries. */
    void catchUp() {
        lock.lock();
        try {
            List<PlainJournal.Entry> page;
            do {
                page = await(journal.read(ACTOR, sequence + 1, Long.MAX_VALUE, PAGE));
                page.forEach(this::apply);
            } while (page.size() == PAGE);
        } finally {
            lock.unlock();
        }
    }

    private void apply(PlainJournal.Entry entry) {
        var text = new String(entry.payload().bytes(), StandardCharsets.UTF_8);
        switch (entry.payload().manifest()) {
            case FOLDER -> folder = text;
            case FIELDS -> fields = Set.copyOf(text.lines().toList());
            case FORGOTTEN -> forgotten.accept(text);
            case REMOVED -> {
                removal = text;
                removed.run();
            }
            default -> {
                // An entry of a later release.
            }
        }
        sequence = entry.sequence();
    }

    /** Records the key folder, unless another node has recorded one. */
    void recordFolder(String id) {
        append(FOLDER, id, () -> folder == null);
    }

    void recordFields(Set<String> next) {
        append(FIELDS, String.join("\n", next), () -> !fields.equals(next));
    }

    /** Like {@link #recordFields}, unless another node has changed them. */
    void replaceFields(Set<String> before, Set<String> next) {
        append(FIELDS, String.join("\n", next), () -> fields.equals(before) && !fields.equals(next));
    }

    void recordForgotten(String name, BooleanSupplier isNew) {
        append(FORGOTTEN, name, isNew);
    }

    void recordRemoval() {
        var id = UUID.randomUUID().toString();
        append(REMOVED, id, () -> !removal.equals(id));
    }

    private void append(String kind, String text, BooleanSupplier isNeeded) {
        var payload = new PlainJournal.Packed(0, kind, text.getBytes(StandardCharsets.UTF_8));
        lock.lock();
        try {
            for (catchUp(); isNeeded.getAsBoolean(); catchUp()) {
                Journals.tryAppend(journal, ACTOR, sequence + 1, System.currentTimeMillis(), payload);
            }
        } finally {
            lock.unlock();
        }
    }
}
