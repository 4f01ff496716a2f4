package kontor.store.personal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.files.PrivateFiles;
import kontor.store.journal.PlainJournal;
import org.jspecify.annotations.Nullable;

/** Internal: takes the persons' keys along when a store is moved. All calls block. */
public final class KeyMove {
    private final PersonalSettings from;
    private final PersonalSettings to;

    /** The id of the key folder; null if the store has never had personal data. */
    private final @Nullable String id;

    private long copied;

    /** Reads from the source's journal whether it has keys. */
    public KeyMove(PlainJournal journal, PersonalSettings from, PersonalSettings to) {
        this.from = from;
        this.to = to;
        var registry = new PersonalRegistry(journal, _ -> {});
        registry.catchUp();
        this.id = registry.folder();
    }

    /** Refuses (KON-3603, KON-3608) a move after which the target's nodes could not use the keys. Changes nothing. */
    public void check() {
        if (id == null) {
            return;
        }
        if (to.keys() == null) {
            throw new KontorException(
                    Code.KEY_FOLDER_UNUSABLE,
                    "the source has personal data, and the target has no folder for its keys; name one that all its"
                            + " nodes share as kontor.personal.keys in the target's file");
        }
        // With the target's master keys, because the files are copied as they are.
        KeyFolder.open(new PersonalSettings(from.keys() == null ? to.keys() : from.keys(), to.masterKeys()), id, false);
        if (Files.exists(to.keys().resolve(RootKeys.FILE))) {
            KeyFolder.open(to, id, false);
        }
    }

    /** Copies the folder durably, and reports progress in files. Returns false if there is none, or both stores use the same. */
    public boolean copy(LongConsumer progress) throws IOException {
        var source = from.keys();
        var target = to.keys();
        if (id == null
                || source == null
                || target == null
                || (Files.exists(target) && Files.isSameFile(source, target))) {
            return false;
        }
        copy(source.toRealPath(), target, progress);
        // Last, because it makes the folder count as the store's.
        DurableFiles.create(target.resolve(RootKeys.FILE), Files.readAllBytes(source.resolve(RootKeys.FILE)));
        PrivateFiles.syncPath(target);
        return true;
    }

    private void copy(Path folder, Path target, LongConsumer progress) throws IOException {
        PrivateFiles.make(target);
        Path last = null;
        try (var entries = Files.newDirectoryStream(folder, KeyMove::isWanted)) {
            for (var entry : entries) {
                last = target.resolve(folder.relativize(entry).toString());
                if (Files.isDirectory(entry)) {
                    copy(entry, last, progress);
                } else {
                    copyFile(entry, last);
                    progress.accept(++copied);
                }
            }
        }
        if (last != null) {
            PrivateFiles.syncName(last);
        }
    }

    private static boolean isWanted(Path entry) {
        return Stream.of(RootKeys.FILE, ".part", "lost+found").noneMatch(entry.toString()::endsWith);
    }

    // An interrupted move may have left the file cut short, or not synced.
    private static void copyFile(Path file, Path copy) throws IOException {
        if (!Files.exists(copy) || Files.mismatch(file, copy) >= 0) {
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
        PrivateFiles.sync(copy);
    }
}
