package kontor.store.personal;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.Mac;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.files.FileLookup;
import kontor.store.files.PrivateFiles;
import org.jspecify.annotations.Nullable;

/**
 * The keys of persons, one file each, in a folder that the nodes of a cluster share. A destroyed key leaves a tombstone, so a key that is
 * merely missing is never mistaken for that of a forgotten person. All calls block.
 */
final class KeyFolder {
    private final Path folder;
    private final String id;
    private final Aead wrapping;
    private final Mac index;
    private final Consumer<KeyFile> creating;
    private final KeyFolderTrouble trouble = new KeyFolderTrouble();

    @FunctionalInterface
    private interface Access<T> {
        T run() throws IOException, GeneralSecurityException;
    }

    private KeyFolder(Path folder, RootKeys keys, Consumer<KeyFile> creating) throws GeneralSecurityException {
        this.creating = creating;
        this.folder = folder;
        this.id = keys.id();
        this.wrapping = RootKeys.aead(keys.wrapping());
        this.index = keys.indexMac();
    }

    /**
     * Opens the folder. Refused with KON-3603 if it is not the store's, and with KON-3608 if the master key is wrong.
     *
     * @param expected the id that the store has recorded; null for a store without personal data, which accepts or creates any folder
     * @param updates whether the folder may be encrypted with a new master key
     */
    static KeyFolder open(PersonalSettings settings, @Nullable String expected, boolean updates) {
        return open(settings, expected, updates, _ -> {});
    }

    /** Opens a folder that announces each file before it creates it. */
    static KeyFolder open(
            PersonalSettings settings, @Nullable String expected, boolean updates, Consumer<KeyFile> creating) {
        if (settings.keys() == null) {
            throw new KontorException(
                    Code.KEY_FOLDER_UNUSABLE,
                    "@Personal data in a cluster needs a folder for its keys that all nodes share; name it in"
                            + " KONTOR_PERSONAL_KEYS or personal.keys");
        }
        var folder = settings.keys().toAbsolutePath();
        return access(folder, () -> {
            if (!FileLookup.exists(folder.resolve(RootKeys.FILE))) {
                if (expected != null) {
                    throw wrongFolder(folder, "has no keys");
                }
                RootKeys.create(folder, settings.masterKeys());
            }
            var keys = RootKeys.read(folder, settings.masterKeys(), updates);
            if (expected != null && !expected.equals(keys.id())) {
                throw wrongFolder(folder, "has the keys of another store");
            }
            if (updates || expected == null) {
                // The folder may be new, and an earlier start may have failed to sync the name of this file.
                PrivateFiles.syncName(folder.resolve(RootKeys.FILE));
                PrivateFiles.syncPath(folder);
            }
            return new KeyFolder(folder, keys, creating);
        });
    }

    private static KontorException wrongFolder(Path folder, String problem) {
        return new KontorException(
                Code.KEY_FOLDER_UNUSABLE,
                "the store has encrypted personal data, but " + folder + " " + problem
                        + ". This does not count as forgetting anyone: restore or mount the key folder, or name it in KONTOR_PERSONAL_KEYS or"
                        + " personal.keys. A backup of the store does not contain it");
    }

    private static <T> T access(Path folder, Access<T> access) {
        try {
            return access.run();
        } catch (IOException | GeneralSecurityException e) {
            throw new KontorException(
                    Code.KEY_FOLDER_UNUSABLE,
                    "the key folder " + folder + " cannot be used: " + e
                            + "; the node needs to read, write and make hard links there. Restore a file that is damaged",
                    e);
        }
    }

    String id() {
        return id;
    }

    Path path() {
        return folder;
    }

    Path file(String name) {
        return file(KeyFile.key(name));
    }

    private Path file(KeyFile file) {
        return folder.resolve(file.path());
    }

    private void create(KeyFile file, byte[] content) throws IOException {
        creating.accept(file);
        DurableFiles.create(file(file), content);
    }

    boolean has(String name) {
        return exists(file(name));
    }

    boolean isDestroyed(String name) {
        return exists(file(KeyFile.tombstone(name)));
    }

    private boolean exists(Path file) {
        return access(folder, () -> FileLookup.exists(file));
    }

    /** Returns why keys cannot be written, or null if they can. */
    @Nullable
    String trouble() {
        return trouble.reason();
    }

    /** Returns a key, or null if it is missing or destroyed. */
    @Nullable
    Aead find(String name) {
        var stored = access(folder, () -> {
            try {
                return Files.readAllBytes(file(name));
            } catch (NoSuchFileException e) {
                return new byte[0];
            }
        });
        // The tombstone is written first and checked last, so a key that is being wiped is not parsed.
        return stored.length == 0 || isDestroyed(name)
                ? null
                : access(
                        folder,
                        () -> RootKeys.aead(TinkProtoKeysetFormat.parseEncryptedKeyset(stored, wrapping, bytes(name))));
    }

    /** Returns a key that is on disk, creating it if there is none, or null if it is destroyed. */
    @Nullable
    Aead findOrCreate(String name) {
        if (isDestroyed(name)) {
            return null;
        }
        change(() -> {
            if (has(name)) {
                // Another node may have created the key without having synced its name yet.
                DurableFiles.syncName(file(name));
            } else {
                var key = KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM);
                create(KeyFile.key(name), TinkProtoKeysetFormat.serializeEncryptedKeyset(key, wrapping, bytes(name)));
            }
        });
        var key = find(name);
        if (key == null && isDestroyed(name)) {
            destroy(name);
        }
        return key;
    }

    /** Adds a key from a backup, or returns false if it is not the intact key of this name. */
    boolean adopt(String name, byte[] stored) {
        try {
            TinkProtoKeysetFormat.parseEncryptedKeyset(stored, wrapping, bytes(name));
        } catch (GeneralSecurityException e) {
            return false;
        }
        change(() -> create(KeyFile.key(name), stored));
        // A node that uses the folder may have forgotten the person meanwhile.
        if (isDestroyed(name)) {
            destroy(name);
        }
        return true;
    }

    /** Writes a tombstone, then wipes the key. Idempotent. */
    void destroy(String name) {
        change(() -> {
            if (!isDestroyed(name)) {
                create(KeyFile.tombstone(name), new byte[0]);
            }
            DurableFiles.wipe(file(name));
        });
    }

    /** Records that the key of a message is to be destroyed with that of a person. */
    void link(String person, String message) {
        var link = file(KeyFile.link(person, message));
        change(() -> {
            if (exists(link)) {
                // The attempt that has created it may have failed to sync its name.
                DurableFiles.syncName(link);
            } else {
                create(KeyFile.link(person, message), new byte[0]);
            }
            // The person may have no key yet, and so no folder above that of the links.
            PrivateFiles.syncName(folder.resolve(RootKeys.FILE));
        });
    }

    List<String> linked(String person) {
        return access(folder, () -> {
            try (var files = Files.list(file(KeyFile.link(person, "")))) {
                return files.map(link -> link.getFileName().toString())
                        .filter(Seals::isName)
                        .toList();
            } catch (NoSuchFileException e) {
                requireMounted();
                return List.of();
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        });
    }

    @FunctionalInterface
    private interface FileChange {
        void run() throws IOException, GeneralSecurityException;
    }

    private void change(FileChange change) {
        try {
            requireMounted();
            access(folder, () -> {
                change.run();
                return folder;
            });
        } catch (KontorException e) {
            throw trouble.record(folder, e);
        }
    }

    // An unmounted folder looks empty: it must not be filled with new keys, nor say that a person has no links.
    private void requireMounted() {
        if (!exists(folder.resolve(RootKeys.FILE))) {
            throw wrongFolder(folder, "has no keys any more");
        }
    }

    /** Returns a keyed digest of a text, which cannot be computed without this folder. */
    String digest(String text) {
        return access(folder, () -> HexFormat.of().formatHex(index.computeMac(bytes(text))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
