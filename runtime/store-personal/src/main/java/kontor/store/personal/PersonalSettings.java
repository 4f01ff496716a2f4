package kontor.store.personal;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.KeyStorage;
import org.jspecify.annotations.Nullable;

/**
 * The location and protection of the persons' keys.
 *
 * @param keys the key folder; null if none is configured
 * @param masterKeys the secrets that may have encrypted the keys; the first is the one to use from now on
 * @param database the database that has the keys if there is no folder; null if none is configured
 * @param requireOwner throws unless the store may destroy or replace keys in that folder or database
 */
public record PersonalSettings(
        @Nullable Path keys, List<String> masterKeys, KeyStorage.@Nullable Configured database, Runnable requireOwner) {
    @SuppressWarnings("UnnecessaryLambda") // Its identity says that nothing is guarded.
    private static final Runnable UNGUARDED = () -> {};

    /** No folder, no database, and no master key. */
    public static final PersonalSettings NONE = new PersonalSettings(null, List.of());

    /** The meaning of keys in a database without a master key. */
    public static final String UNPROTECTED =
            "the database has the persons' keys without a master key, so anyone who can read it or"
                    + " one of its backups can read the personal data";

    /** Creates settings for keys that no other store uses. */
    public PersonalSettings(@Nullable Path keys, List<String> masterKeys, KeyStorage.@Nullable Configured database) {
        this(keys, masterKeys, database, UNGUARDED);
    }

    /** Creates settings without a database. */
    public PersonalSettings(@Nullable Path keys, List<String> masterKeys) {
        this(keys, masterKeys, null);
    }

    /** Returns these settings with this key folder, unless a folder or a database is configured. */
    public PersonalSettings orIn(Path folder) {
        return storage().isEmpty() ? new PersonalSettings(folder, masterKeys) : this;
    }

    /** Returns these settings with this database, unless a folder or a database is configured. */
    public PersonalSettings orInDatabase(KeyStorage.Configured other) {
        return storage().isEmpty() ? new PersonalSettings(null, masterKeys, other) : this;
    }

    /** Returns the folder or the database, if one is configured. */
    public Optional<KeyStorage.Configured> storage() {
        var configured = Optional.ofNullable(keys == null ? database : new KeyFolder.At(keys));
        return requireOwner.equals(UNGUARDED)
                ? configured
                : configured.map(storage -> new GuardedKeys.In(storage, requireOwner));
    }

    /** Returns these settings with another {@link #requireOwner}. */
    public PersonalSettings guardedBy(Runnable guard) {
        return new PersonalSettings(keys, masterKeys, database, guard);
    }

    KeyStorage.Configured requireStorage() {
        return storage()
                .orElseThrow(() -> new KontorException(
                        Code.KEY_FOLDER_UNUSABLE,
                        "@Personal data in a cluster needs shared key storage: name a database in"
                                + " KONTOR_PERSONAL_POSTGRES_URL or personal.postgres.url, or a folder that all"
                                + " nodes share in KONTOR_PERSONAL_KEYS or personal.keys"));
    }

    @Override
    public String toString() {
        return "keys in " + storage().map(KeyStorage.Configured::address).orElse(null) + ", " + masterKeys.size()
                + " master keys";
    }
}
