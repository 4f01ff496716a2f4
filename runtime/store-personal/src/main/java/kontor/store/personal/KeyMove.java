package kontor.store.personal;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.function.LongConsumer;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.PlainJournal;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyFile.Kind;
import kontor.store.spi.KeyStorage;
import org.jspecify.annotations.Nullable;

/** Internal: takes the persons' keys from one folder or database to another. All calls block. */
public final class KeyMove {
    private final PersonalSettings from;
    private final PersonalSettings to;

    /** The id of the keys; null if the store has never had personal data. */
    private final @Nullable String id;

    /** Reads from the source's journal whether it has keys. */
    public KeyMove(PlainJournal journal, PersonalSettings from, PersonalSettings to) {
        this.from = from.storage().isEmpty() ? to : from;
        this.to = to;
        var registry = new PersonalRegistry(journal, _ -> {}, () -> {});
        registry.catchUp();
        this.id = registry.folder();
    }

    /** Refuses (KON-3603, KON-3608) a move after which the target's nodes could not use the keys. Changes nothing. */
    public void check() {
        if (id == null) {
            return;
        }
        if (to.storage().isEmpty()) {
            throw new KontorException(
                    Code.KEY_FOLDER_UNUSABLE,
                    "the source has personal data, and the target has no key storage; in the target's file, name a"
                            + " database as kontor.personal.postgres.url, or a folder that all its nodes share as"
                            + " kontor.personal.keys");
        }
        // With the target's master keys, because the keys are copied as they are.
        PersonKeys.open(new PersonalSettings(from.keys(), to.masterKeys(), from.database()), id, false)
                .close();
        try (var target = open(to)) {
            if (target.root().isPresent()) {
                PersonKeys.open(to, id, false).close();
            }
        }
    }

    /** Copies the keys durably, and reports how many so far. Returns false if there are none, or both sides use the same. */
    public boolean copy(LongConsumer progress) throws IOException {
        if (id == null || areInSamePlace()) {
            return false;
        }
        try (var source = open(from);
                var target = open(to)) {
            target.prepare();
            long copied = 0;
            for (var slice : KeyFile.SLICES) {
                var files = source.list(slice);
                // A key next to its tombstone is the rest of an interrupted erasure.
                for (var kind : List.of(Kind.LINK, Kind.TOMBSTONE, Kind.KEY)) {
                    BackedUpKeys.forEach(
                            files.stream().filter(file -> file.kind() == kind).toList(),
                            file -> copy(file, source, target));
                }
                copied += files.size();
                progress.accept(copied);
            }
            // Last, because it makes the keys count as the store's.
            target.addRoot(source.root().orElseThrow(() -> PersonKeys.notOfStore(source(), "has no keys any more")));
        }
        return true;
    }

    private static void copy(KeyFile file, KeyStorage source, KeyStorage target) {
        switch (file.kind()) {
            case LINK -> target.link(file.name(), file.message());
            case TOMBSTONE -> target.destroy(file.name());
            case KEY -> source.find(file.name()).ifPresent(key -> target.add(file.name(), () -> key));
        }
    }

    private boolean areInSamePlace() throws IOException {
        if (from.keys() != null && to.keys() != null && Files.exists(to.keys())) {
            return Files.isSameFile(from.keys(), to.keys());
        }
        return source().equals(target());
    }

    private static KeyStorage open(PersonalSettings settings) {
        return settings.requireStorage().open(_ -> {});
    }

    /** Says to a person where the keys come from. */
    public String source() {
        return from.requireStorage().address();
    }

    /** Says to a person where the keys go. */
    public String target() {
        return to.requireStorage().address();
    }
}
