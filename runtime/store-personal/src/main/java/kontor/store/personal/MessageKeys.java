package kontor.store.personal;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import kontor.kernel.message.Ids;
import kontor.kernel.port.PrunePlan;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.spi.DocumentVersions;
import kontor.store.spi.JournalName;
import org.jetbrains.annotations.ApiStatus;

/**
 * Removes the keys of deleted messages once nothing names them; see docs/internals/personal-data.md#unused-keys. The keys of persons stay,
 * because any node or copy of the store may meet their ids again. All calls block.
 */
@ApiStatus.Internal
public final class MessageKeys {
    /** A search reads the whole store, so it waits until one key is due for this many items. */
    private static final int ITEMS_FOR_KEY = 100;

    private static final int MAX_FROM_QUEUE = 200_000;
    private static final Duration LONGEST_PAUSE = Duration.ofDays(30);
    private static final Duration RECHECK = Duration.ofDays(7);

    /** How long an unfinished search keeps the nodes from beginning another. */
    private static final Duration TURN = Duration.ofDays(1);

    /** A file in the key folder, which says that there may be backups without keys. */
    private static final String SNAPSHOTS = "needed-by-snapshots";

    /** The links of this name are the days on which a store has run that uses the keys and does not own them. */
    private static final String COPIES = Ids.hash("copies");

    private final JournalStore store;
    private final EncryptionState encryption;
    private final KeyCache keys;
    private final int shards;
    private final boolean areSeparate;
    private final DocumentVersions<Search> searches;
    private final KeyQueue deleted;
    private final KeyQueue used;

    /** The last search. */
    record Search(Instant began, boolean isFinished, long items) {
        boolean allowsNext(int due, Instant now) {
            return isFinished
                    ? due >= Math.min(MAX_FROM_QUEUE, items / ITEMS_FOR_KEY) || now.isAfter(began.plus(LONGEST_PAUSE))
                    : now.isAfter(began.plus(TURN));
        }
    }

    MessageKeys(JournalStore store, EncryptionState encryption, int shards, boolean areSeparate) {
        this.store = store;
        this.encryption = encryption;
        this.keys = encryption.keys();
        this.shards = shards;
        this.areSeparate = areSeparate;
        this.searches = new DocumentVersions<>(store.plain(), JournalName.MESSAGE_KEYS, Search.class);
        this.deleted = queue(store, "deleted", Duration.ZERO);
        this.used = queue(store, "used", RECHECK);
    }

    private static KeyQueue queue(JournalStore store, String name, Duration delay) {
        return new KeyQueue(store.plain(), JournalName.MESSAGE_KEYS.of(name), delay);
    }

    /** Records in a key folder, if there is one, that backups without keys rely on it. */
    public static void keepForSnapshots(PersonalSettings settings) throws IOException {
        var folder = settings.keys();
        if (folder != null && Files.exists(folder.resolve(RootKeys.FILE)) && !Files.exists(folder.resolve(SNAPSHOTS))) {
            DurableFiles.create(folder.resolve(SNAPSHOTS), new byte[0]);
        }
    }

    private boolean mayBackupsLackKeys() {
        var folder = keys.settings().keys();
        return areSeparate || (folder != null && !Files.notExists(folder.resolve(SNAPSHOTS)));
    }

    /** Notes the keys of messages that are about to be deleted. */
    public void note(Collection<PrunePlan.Old> messages, Instant now) {
        var model = encryption.model();
        if (encryption.seals() != null && model != null && encryption.hasArchive()) {
            var names = messages.stream()
                    .flatMap(old -> model.personal().ownKeysOf(old.type(), old.id(), old.accepted()).stream())
                    .toList();
            deleted.add(keys.stored().existing(names), now);
        }
    }

    /**
     * Removes the noted keys that are unused, if a search is worth its cost, and returns their number.
     *
     * @param grace how long an unused key stays for backups without keys, and for copies of the store
     */
    public int sweep(Instant now, Duration grace) {
        var seals = encryption.seals();
        if (seals == null || areUsedByCopy(now, grace)) {
            return 0;
        }
        var unused = queue(store, "unused", grace);
        var expired = unused.due(now, MAX_FROM_QUEUE);
        var heads =
                Map.of(unused, expired, deleted, deleted.due(now, MAX_FROM_QUEUE), used, used.due(now, MAX_FROM_QUEUE));
        var due = heads.values().stream().flatMap(head -> head.names().stream()).collect(Collectors.toSet());
        var last = searches.current();
        if (due.isEmpty()
                || !last.value().map(one -> one.allowsNext(due.size(), now)).orElse(true)
                || !searches.tryWrite(last.number() + 1, new Search(now, false, 0))) {
            return 0;
        }
        var search = KeySearch.run(store.archive().reader(shards), seals, due);
        // Only now, because a snapshot may have begun since this call.
        boolean mustWait = grace.isPositive() && mayBackupsLackKeys();
        var free = due.stream().filter(search::isUnused).toList();
        Predicate<String> waits = name -> mustWait && !expired.names().contains(name);
        var removed = free.stream().filter(waits.negate()).toList();
        keys.remove(removed);
        unused.add(free.stream().filter(waits).toList(), now);
        used.add(due.stream().filter(search::isUsedForNow).toList(), now);
        heads.forEach(KeyQueue::drop);
        searches.tryWrite(last.number() + 2, new Search(now, true, search.items()));
        searches.deleteUpTo(last.number());
        return removed.size();
    }

    // No store sees what another one has encrypted, so a copy tells the owner that it runs.
    private boolean areUsedByCopy(Instant now, Duration grace) {
        try {
            keys.settings().requireOwner().run();
        } catch (KontorException e) {
            if (!Code.STORAGE_NOT_OWNED.is(e.code())) {
                throw e;
            }
            keys.stored().link(COPIES, day(now));
            return true;
        }
        var first = day(now.minus(grace).minus(TURN));
        return keys.stored().linked(COPIES).stream().anyMatch(day -> day.compareTo(first) >= 0);
    }

    private static String day(Instant time) {
        return String.format(
                Locale.ROOT,
                "%032d",
                Math.max(0, Duration.between(Instant.EPOCH, time).toDays()));
    }
}
