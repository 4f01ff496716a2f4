package kontor.store.content;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import kontor.kernel.port.Futures;
import kontor.kernel.port.Queries;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.content.FileEntry.State;
import kontor.store.journal.JournalStore;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import org.jspecify.annotations.Nullable;

/** Deletes the files that are forgotten, and those to which nothing refers. Any number of nodes may sweep at once. All calls block. */
public final class FileSweep {
    /** The time within which the last node of a release without the queue is taken to be upgraded. */
    private static final Duration UPGRADE = Duration.ofDays(7);

    private static final Duration BETWEEN_PASSES = Duration.ofDays(90);

    /** A file with holders is looked at again when it has been unused for this much longer: a quarter. */
    private static final int PATIENCE = 4;

    private final SweepQueue queue;
    private final DocumentVersions<Seen> seen;
    private final PlainJournal journal;
    private final DocumentVersions<Instant> turns;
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
     * What the last sweeps have seen.
     *
     * @param nextPass when all entries are to be read, to find files that are not queued
     * @param grace the grace period with which the queued files have got their due times
     * @param erasures the length of the list of erasures at the last sweep
     * @param settledErasures its length at the sweep before; a key is destroyed some time after it is listed
     */
    record Seen(Instant nextPass, Duration grace, long erasures, long settledErasures) {}

    /**
     * Creates the sweep of a store that decrypts.
     *
     * @param forgotten deletes other copies of a forgotten file
     */
    public FileSweep(FileSettings settings, JournalStore store, FileKeys keys, Consumer<String> forgotten) {
        this.settings = settings;
        this.store = store.forPeople();
        this.entries = new FileEntries(store.plain());
        this.queue = new SweepQueue(store.plain());
        this.journal = store.plain();
        this.seen = new DocumentVersions<>(journal, JournalName.FILE_SWEEP.of("seen"), Seen.class);
        this.turns = new DocumentVersions<>(store.plain(), JournalName.FILE_SWEEP.of("turns"), Instant.class);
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

    /** Returns whether this node is to sweep now, which it is unless another has done so within this time. */
    public boolean takeTurn(Instant now, Duration pause) {
        var last = turns.newerThan(0).orElse(new DocumentVersions.Version<>(0, Instant.EPOCH));
        boolean isMine = Duration.between(last.value(), now).abs().compareTo(pause) >= 0
                && turns.tryWrite(last.number() + 1, now);
        if (isMine) {
            turns.deleteUpTo(last.number() - 1);
        }
        return isMine;
    }

    /** Lets another node take the turn at once, because this one's sweep has failed. */
    public void passTurn() {
        turns.tryWrite(turns.highest() + 1, Instant.EPOCH);
    }

    /**
     * Deletes the files that were last used a grace period ago and have no holder left, and returns their number.
     *
     * @param deleting is told the name of each content before it is deleted
     */
    public int deleteUnused(Instant now, Consumer<String> deleting) {
        var deleted = new AtomicInteger();
        var search = new HolderSearch(store);
        SweepQueue.Inspection inspection = id -> inspect(id, now, search, deleting, deleted);
        long erasures = Futures.await(journal.highest(JournalName.PERSONAL.text()));
        var stored = seen.newerThan(0).orElse(null);
        var before = stored == null ? new Seen(now, settings.grace(), erasures, erasures) : stored.value();
        // An erasure may have removed a holder, and a shorter grace brings every due time forward.
        boolean areAllDue =
                erasures != before.settledErasures() || settings.grace().compareTo(before.grace()) < 0;
        queue.inspectDue(areAllDue ? Instant.MAX : now, now, inspection);
        var nextPass = before.nextPass();
        if (!nextPass.isAfter(now)) {
            entries.forEachPage(ids -> queue.inspect(ids, now, inspection));
            nextPass = now.plus(stored == null ? UPGRADE : BETWEEN_PASSES);
        }
        var after = new Seen(nextPass, settings.grace(), erasures, before.erasures());
        long number = stored == null ? 0 : stored.number();
        if (!after.equals(before) && seen.tryWrite(number + 1, after)) {
            seen.deleteUpTo(number - 1);
        }
        return deleted.get();
    }

    /** Returns how long the file may wait for the next look; empty if it needs none. */
    private Optional<Duration> inspect(
            String id, Instant now, HolderSearch search, Consumer<String> deleting, AtomicInteger deleted) {
        var version = entries.read(id);
        var entry = version.entry();
        if (isSettled(entry.state())) {
            return Optional.empty();
        }
        var unused = Duration.between(entry.used(), now);
        if (unused.compareTo(settings.grace()) <= 0) {
            return Optional.of(settings.grace().minus(unused));
        }
        if (search.findsAny(entry.holders(), id)) {
            return Optional.of(unused.dividedBy(PATIENCE));
        }
        if (entry.content() != null) {
            deleting.accept(entry.content());
        }
        if (!delete(id, version, now)) {
            return Optional.of(Duration.ZERO);
        }
        deleted.incrementAndGet();
        return Optional.empty();
    }

    private static boolean isSettled(State state) {
        return switch (state) {
            case KEPT, DELETED, FORGOTTEN -> true;
            case BEGUN, HELD, DELETING -> false;
        };
    }

    /** Deletes the old versions of all forgotten files. It lists the whole file storage, to find those that an earlier run of the node has left. */
    public void deleteAllVersions() {
        Contents.sweepVersions(settings.place(), keys::isDestroyed);
    }

    /** Deletes this node's uploads that were abandoned a grace period ago. */
    public void deleteAbandoned(Instant now) {
        Spool.clear(settings.spool(), now.minus(settings.grace()));
    }

    /** Deletes the uploads that were in progress when the only node of a store ended. */
    public void deleteSpooled() {
        Spool.clear(settings.spool(), Instant.MAX);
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
