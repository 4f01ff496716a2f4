package kontor.store.content;

import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import kontor.kernel.port.Queries;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.content.FileEntry.State;
import kontor.store.journal.JournalStore;
import org.jspecify.annotations.Nullable;

/** Deletes the files that are forgotten, and those to which nothing refers. Any number of nodes may sweep at once. All calls block. */
public final class FileSweep {
    private final FileSettings settings;
    private final Queries store;
    private final FileEntries entries;
    private final FileKeys keys;
    private final Consumer<String> forgotten;
    private final ReentrantLock forgetting = new ReentrantLock();

    /** A forgotten file whose deletion has begun, and is repeated if it fails. */
    private @Nullable String unfinished;

    /** Forgotten files whose old versions a place has refused to delete. Their entries stay, so that a start finds them again. */
    private final Queue<String> versioned = new ConcurrentLinkedQueue<>();

    /**
     * Creates the sweep of a store that decrypts.
     *
     * @param forgotten deletes other copies of a forgotten file
     */
    public FileSweep(FileSettings settings, JournalStore store, FileKeys keys, Consumer<String> forgotten) {
        this.settings = settings;
        this.store = store.forPeople();
        this.entries = new FileEntries(store.plain());
        this.keys = keys;
        this.forgotten = forgotten;
    }

    /** Deletes the files whose keys this node knows to be destroyed. After a start, that is all such files. */
    public void deleteForgotten() {
        forgetting.lock();
        try {
            for (unfinished = unfinished == null ? keys.nextDestroyed() : unfinished;
                    unfinished != null;
                    unfinished = keys.nextDestroyed()) {
                var version = entries.read(unfinished);
                if (version.number() > 0 && version.entry().state() != State.FORGOTTEN) {
                    forgetOrPostpone(unfinished);
                }
            }
        } finally {
            forgetting.unlock();
        }
    }

    private void forgetOrPostpone(String id) {
        try {
            forget(id);
        } catch (KontorException e) {
            if (!Code.ERASED_VERSIONS_REMAIN.is(e.code())) {
                throw e;
            }
            versioned.add(id);
        }
    }

    /** Deletes the old versions that {@link #deleteForgotten} had to leave. Refused with KON-3705 while a place does not allow that. */
    public void deleteVersions() {
        for (var id = versioned.peek(); id != null; id = versioned.peek()) {
            forget(id);
            versioned.remove(id);
        }
    }

    private void forget(String id) {
        Contents.deleteAll(settings.place(), id);
        try {
            Contents.deleteVersions(settings.place(), id);
        } finally {
            forgotten.accept(id);
        }
        entries.update(id, entry -> FileEntry.of(State.FORGOTTEN, entry.used()));
        entries.dropEarlier(id, entries.read(id));
    }

    /** Deletes the files that were last used a grace period ago and have no holder left, and returns their number. */
    public int deleteUnused(Instant now) {
        var limit = now.minus(settings.grace());
        Spool.clear(settings.spool(), limit);
        var deleted = new AtomicInteger();
        entries.forEach(id -> {
            var version = entries.read(id);
            if (isUnused(version.entry(), limit) && delete(id, version, now)) {
                deleted.incrementAndGet();
            }
        });
        Contents.sweepVersions(settings.place(), keys::isDestroyed);
        return deleted.get();
    }

    /** Deletes the uploads that were in progress when the only node of a store ended. */
    public void deleteSpooled() {
        Spool.clear(settings.spool(), Instant.MAX);
    }

    private boolean isUnused(FileEntry entry, Instant limit) {
        return switch (entry.state()) {
            case KEPT, DELETED, FORGOTTEN -> false;
            case BEGUN, HELD, DELETING ->
                entry.used().isBefore(limit) && entry.holders().stream().noneMatch(holder -> holder.isIn(store));
        };
    }

    // A reference that was recorded since the entry was read has taken the next version, and the file stays.
    private boolean delete(String id, FileEntries.Version version, Instant now) {
        if (!entries.replace(id, version, FileEntry.of(State.DELETING, now))) {
            return false;
        }
        Contents.deleteAll(settings.place(), id);
        entries.update(id, entry -> entry.state() == State.DELETING ? FileEntry.of(State.DELETED, now) : entry);
        entries.dropEarlier(id, entries.read(id));
        return true;
    }
}
