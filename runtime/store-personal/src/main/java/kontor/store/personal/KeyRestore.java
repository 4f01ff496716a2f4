package kontor.store.personal;

import static kontor.kernel.port.Futures.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import kontor.kernel.model.Json;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.place.Place;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyFile.Kind;
import kontor.store.spi.KeyStorage;
import org.jspecify.annotations.Nullable;

/**
 * Fills a folder or a database with the keys of a backup, with the newest keys and tombstones whichever moment the store is restored to, and checks that the store
 * needs no other key. Blocks.
 */
public final class KeyRestore {
    private static final int PAGE = 500;
    private static final int SHOWN = 20;

    private final BackedUpKeys backup;
    private final PersonKeys target;
    private final Map<String, String> problems = new ConcurrentSkipListMap<>();
    private long keys;
    private long forgotten;

    /**
     * The outcome of a restore.
     *
     * @param summary a line for a person; empty if there are no keys
     * @param problems a sentence for each key that is missing or altered
     */
    public record Result(String summary, List<String> problems) {}

    private KeyRestore(BackedUpKeys backup, PersonKeys target) {
        this.backup = backup;
        this.target = target;
    }

    /** Whether the top place of a backup has keys. */
    public static boolean hasKeys(Place place) {
        return new BackedUpKeys(place).root().isPresent();
    }

    /** Refuses (KON-3608) settings whose master keys do not open the keys in the top place of a backup. */
    public static void requireMasterKey(Place place, PersonalSettings settings) {
        var backup = new BackedUpKeys(place);
        backup.root().ifPresent(root -> requireMasterKey(backup, root, settings));
    }

    private static void requireMasterKey(BackedUpKeys backup, JsonNode root, PersonalSettings settings) {
        try {
            RootKeys.requireMasterKey(root, settings.masterKeys(), backup.address(RootKeys.FILE));
        } catch (IOException | GeneralSecurityException e) {
            throw BackedUpKeys.unusable(backup.address(RootKeys.FILE) + " cannot be read: " + e);
        }
    }

    /**
     * Restores the keys for a store, which is not wrapped and is only read. A target that has keys of the same store keeps them, and its
     * tombstones. Refused with KON-3603, KON-3608 or KON-370x.
     */
    public static Result run(Place place, PersonalSettings settings, JournalStore store) {
        var backup = new BackedUpKeys(place);
        try (var cache = new KeyCache(settings, store.plain(), false, false, null)) {
            var needed = cache.registry().folder();
            var root = backup.root().orElse(null);
            // A store from before its first personal data gets the keys too, so that it can forget the persons of later
            // timelines.
            if (needed == null && (root == null || settings.storage().isEmpty())) {
                return new Result("", List.of());
            }
            try (var target = open(backup, root, settings, needed)) {
                var restore = new KeyRestore(backup, target);
                KeyFile.SLICES.forEach(restore::copy);
                if (needed != null) {
                    forEachMissing(store, new Seals(cache, needed), target, restore::lacks);
                }
                return restore.result();
            }
        }
    }

    /**
     * Checks that the configured storage has the keys of a store whose backup has none. Refused with KON-3702 if it has no keys at all, and
     * with KON-3603 or KON-3608 if they are not usable for this store.
     *
     * @param advice says where to get the keys
     */
    public static Result check(PersonalSettings settings, JournalStore store, String advice) {
        try (var cache = new KeyCache(settings, store.plain(), false, false, null)) {
            var needed = cache.registry().folder();
            if (needed == null) {
                return new Result("", List.of());
            }
            try (var storage = settings.requireStorage().open(_ -> {})) {
                if (storage.root().isEmpty()) {
                    throw BackedUpKeys.unusable(
                            "the store has encrypted personal data, but no keys were found: " + advice);
                }
            }
            var problems = new TreeMap<String, String>();
            try (var target = PersonKeys.open(settings, needed, false)) {
                forEachMissing(
                        store,
                        new Seals(cache, needed),
                        target,
                        (name, owner) -> problems.putIfAbsent(
                                name,
                                "the key " + KeyFile.key(name).path() + " is missing, and " + owner + " needs it"));
            }
            return new Result("", shown(problems));
        }
    }

    private static PersonKeys open(
            BackedUpKeys backup, @Nullable JsonNode root, PersonalSettings settings, @Nullable String needed) {
        var id = root == null ? needed : root.path("id").asText();
        if (needed != null && !needed.equals(id)) {
            throw BackedUpKeys.unusable(backup.address() + " has the keys of another store than the restored one");
        }
        try (var storage = settings.requireStorage().open(_ -> {})) {
            if (storage.root().isEmpty()) {
                createRoot(backup, root, settings, storage);
            }
        }
        return PersonKeys.open(settings, id, false);
    }

    private static void createRoot(
            BackedUpKeys backup, @Nullable JsonNode root, PersonalSettings settings, KeyStorage storage) {
        if (root == null) {
            throw BackedUpKeys.unusable("the store has encrypted personal data, but " + backup.address(RootKeys.FILE)
                    + " is missing; name a copy of the keys in KONTOR_PERSONAL_KEYS or KONTOR_PERSONAL_POSTGRES_URL");
        }
        requireMasterKey(backup, root, settings);
        storage.addRoot(Json.bytes(root));
    }

    // A tombstone needs the links of its person, and keeps their key from being written.
    private void copy(String slice) {
        var files = backup.list(slice);
        for (var kind : List.of(Kind.LINK, Kind.TOMBSTONE, Kind.KEY)) {
            BackedUpKeys.forEach(
                    files.stream().filter(file -> file.kind() == kind).toList(), this::copy);
        }
        keys += files.stream()
                .filter(file -> file.kind() == Kind.KEY && !files.contains(KeyFile.tombstone(file.name())))
                .count();
        forgotten +=
                files.stream().filter(file -> file.kind() == Kind.TOMBSTONE).count();
    }

    private void copy(KeyFile file) {
        switch (file.kind()) {
            case LINK -> target.link(file.name(), file.message());
            case TOMBSTONE -> destroy(file.name());
            case KEY -> copyKey(file);
        }
    }

    // The node may have died between the tombstone of a person and those of their messages.
    private void destroy(String name) {
        target.destroy(name);
        target.linked(name).forEach(target::destroy);
    }

    private void copyKey(KeyFile file) {
        if (target.has(file.name()) || target.isDestroyed(file.name())) {
            return;
        }
        var stored = backup.read(file);
        if (stored.isEmpty()) {
            isForgottenMeanwhile(file.name());
        } else if (!target.adopt(file.name(), stored.get())) {
            problems.put(file.name(), backup.address(file.path()) + " is cut or altered");
        }
    }

    // A node may be writing the backup while it is rehearsed.
    private boolean isForgottenMeanwhile(String name) {
        var isForgotten = backup.read(KeyFile.tombstone(name)).isPresent();
        if (isForgotten) {
            destroy(name);
        }
        return isForgotten;
    }

    /** Passes on the name of each key that a row or a message needs and the target lacks, with what needs it. */
    private static void forEachMissing(
            JournalStore store, Seals seals, PersonKeys target, BiConsumer<String, String> missing) {
        BiConsumer<JsonNode, String> check = (stored, owner) -> {
            for (var name : seals.namesIn(stored)) {
                if (!target.has(name) && !seals.keys().isForgotten(name)) {
                    missing.accept(name, owner);
                }
            }
        };
        for (var noun : await(store.storedNouns())) {
            String cursor = null;
            do {
                var page = await(store.storedRows(noun, cursor));
                page.items()
                        .forEach(row ->
                                check.accept(row, noun + " '" + row.path("id").asText() + "'"));
                cursor = page.cursor();
            } while (cursor != null);
        }
        var page = await(store.messagesAfter(0, PAGE));
        while (!page.isEmpty()) {
            page.forEach(one -> check.accept(
                    one.message().data(), "the message '" + one.message().id() + "'"));
            page = await(store.messagesAfter(page.getLast().position(), PAGE));
        }
    }

    private void lacks(String name, String owner) {
        if (!problems.containsKey(name) && !isForgottenMeanwhile(name)) {
            problems.put(name, backup.address(KeyFile.key(name).path()) + " is missing, and " + owner + " needs it");
        }
    }

    private Result result() {
        return new Result(
                String.format(Locale.ROOT, "personal keys: %,d; forgotten: %,d", keys, forgotten), shown(problems));
    }

    private static List<String> shown(Map<String, String> problems) {
        var lines = new ArrayList<String>();
        problems.values().stream()
                .limit(SHOWN)
                .forEach(problem -> lines.add(Code.BACKUP_KEYS_UNUSABLE + " " + problem));
        if (problems.size() > SHOWN) {
            lines.add(String.format(Locale.ROOT, "and %,d more keys are missing or altered", problems.size() - SHOWN));
        }
        return lines;
    }
}
