package kontor.store.personal;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.Mac;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.CommitWatch;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyStorage;
import org.jspecify.annotations.Nullable;

/** The keys of persons, which a {@link KeyStorage} keeps encrypted with its {@link RootKeys}. All calls block. */
final class PersonKeys implements AutoCloseable {
    private final KeyStorage storage;
    private final String address;
    private final String id;
    private final Aead wrapping;
    private final Mac index;
    private final KeyTrouble trouble = new KeyTrouble();

    @FunctionalInterface
    private interface Cryptography<T> {
        T run() throws IOException, GeneralSecurityException;
    }

    private PersonKeys(KeyStorage storage, String address, RootKeys keys) throws GeneralSecurityException {
        this.storage = storage;
        this.address = address;
        this.id = keys.id();
        this.wrapping = RootKeys.aead(keys.wrapping());
        this.index = keys.indexMac();
    }

    /**
     * Opens the keys. Refused with KON-3603 if they are not the store's, and with KON-3608 if the master key is wrong.
     *
     * @param expected the id that the store has recorded; null for a store without personal data, which accepts or creates any keys
     * @param updates whether they may be encrypted with a new master key
     */
    static PersonKeys open(PersonalSettings settings, @Nullable String expected, boolean updates) {
        return open(settings, expected, updates, _ -> {});
    }

    /** Opens keys that announce each file before they create it. */
    static PersonKeys open(
            PersonalSettings settings, @Nullable String expected, boolean updates, Consumer<KeyFile> creating) {
        var configured = settings.requireStorage();
        var address = configured.address();
        var storage = configured.open(creating);
        try {
            return intact(address, () -> {
                var keys = rootKeys(storage, address, settings.masterKeys(), expected, updates);
                return new PersonKeys(storage, address, keys);
            });
        } catch (RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private static RootKeys rootKeys(
            KeyStorage storage, String address, List<String> masterKeys, @Nullable String expected, boolean updates)
            throws IOException, GeneralSecurityException {
        var found = storage.root();
        if (found.isEmpty() && expected != null) {
            throw notOfStore(address, "has no keys");
        }
        var stored = found.isPresent() ? found.get() : RootKeys.generate().bytes(masterKeys);
        var root = RootKeys.read(updates || expected == null ? storage.addRoot(stored) : stored, masterKeys, address);
        if (expected != null && !expected.equals(root.keys().id())) {
            throw notOfStore(address, "has the keys of another store");
        }
        if (updates && root.isOutdated()) {
            storage.replaceRoot(root.keys().bytes(masterKeys));
        }
        return root.keys();
    }

    static KontorException notOfStore(String address, String problem) {
        return new KontorException(
                Code.KEY_FOLDER_UNUSABLE,
                "the store has encrypted personal data, but " + address + " " + problem
                        + ". This does not count as erasing anyone: restore or mount the keys, or name their folder"
                        + " in KONTOR_PERSONAL_KEYS or their database in KONTOR_PERSONAL_POSTGRES_URL");
    }

    private static <T> T intact(String address, Cryptography<T> work) {
        try {
            return work.run();
        } catch (IOException | GeneralSecurityException e) {
            throw new KontorException(
                    Code.KEY_FOLDER_UNUSABLE,
                    "the keys in " + address + " cannot be used: " + e + "; restore the one that is damaged",
                    e);
        }
    }

    String id() {
        return id;
    }

    String address() {
        return address;
    }

    boolean has(String name) {
        return storage.has(KeyFile.key(name));
    }

    List<String> existing(Collection<String> names) {
        return names.isEmpty() ? List.of() : storage.existing(names);
    }

    boolean isDestroyed(String name) {
        return storage.has(KeyFile.tombstone(name));
    }

    CommitWatch commits() {
        return storage.commits();
    }

    /** Refused with KON-3807 if the storage has lost keys that were read from it or written to it. */
    void requireNoLoss() {
        try {
            commits().check();
        } catch (KontorException e) {
            trouble.record(e);
            throw e;
        }
    }

    /** Returns why keys cannot be written, or null if they can. */
    @Nullable
    String trouble() {
        return trouble.reason();
    }

    /** Returns a key, or null if it is missing or destroyed. */
    @Nullable
    Aead find(String name) {
        return storage.find(name).map(stored -> unwrap(name, stored)).orElse(null);
    }

    /** Returns a key that is on disk, creating it if there is none, or null if it is destroyed. */
    @Nullable
    Aead findOrCreate(String name) {
        return change(() -> storage.add(name, () -> generate(name)))
                .map(stored -> unwrap(name, stored))
                .orElse(null);
    }

    private byte[] generate(String name) {
        return intact(
                address,
                () -> TinkProtoKeysetFormat.serializeEncryptedKeyset(
                        KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM), wrapping, bytes(name)));
    }

    private Aead unwrap(String name, byte[] stored) {
        return intact(
                address,
                () -> RootKeys.aead(TinkProtoKeysetFormat.parseEncryptedKeyset(stored, wrapping, bytes(name))));
    }

    /** Adds a key from a backup, or returns false if it is not the intact key of this name. */
    boolean adopt(String name, byte[] stored) {
        try {
            TinkProtoKeysetFormat.parseEncryptedKeyset(stored, wrapping, bytes(name));
        } catch (GeneralSecurityException e) {
            return false;
        }
        var _ = change(() -> storage.add(name, () -> stored));
        return true;
    }

    /** Leaves a tombstone in place of a key. Idempotent. */
    void destroy(String name) {
        change(() -> {
            storage.destroy(name);
            return name;
        });
    }

    void remove(Collection<String> names) {
        storage.requirePresent();
        storage.remove(names);
    }

    /** Records that the key of a message is to be destroyed with that of a person. */
    void link(String person, String message) {
        change(() -> {
            storage.link(person, message);
            return message;
        });
    }

    List<String> linked(String person) {
        return storage.linked(person);
    }

    /** Returns at least those of these keys whose destruction is incomplete. */
    Collection<String> undestroyed(Collection<String> names) {
        return storage.undestroyed(names);
    }

    private <T> T change(Supplier<T> change) {
        try {
            storage.requirePresent();
            return change.get();
        } catch (KontorException e) {
            trouble.record(e);
            throw e;
        }
    }

    /** Returns a keyed digest of a text, which cannot be computed without these keys. */
    String digest(String text) {
        return intact(address, () -> HexFormat.of().formatHex(index.computeMac(bytes(text))));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        storage.close();
    }
}
