package kontor.store.spi;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.store.journal.CommitWatch;

/**
 * Keeps the persons' keys, as bytes that it does not understand. A destroyed key leaves a tombstone, so a key that is merely missing is
 * never mistaken for that of a forgotten person. Several processes may use the same storage at once. All calls block; a change is durable
 * when its call returns, also if another caller has made it.
 */
public interface KeyStorage extends AutoCloseable {
    /** A storage that is not opened yet. */
    interface Configured {
        /** Says to a person where the keys are. */
        String address();

        /** Opens the storage without changing it. It tells {@code creating} of each key, tombstone and link before that exists. */
        KeyStorage open(Consumer<KeyFile> creating);

        /** Returns this storage for the node of a store. If it is in the store's database, the store's watch covers it. */
        default Configured watchedBy(CommitWatch store) {
            return this;
        }
    }

    /** Makes an empty storage, unless it exists. */
    void prepare();

    /** Returns the record that encrypts all keys; empty if there is none, or no storage. */
    Optional<byte[]> root();

    /** Prepares the storage, and stores that record unless it has one. Returns the one that counts. */
    byte[] addRoot(byte[] root);

    void replaceRoot(byte[] root);

    /** Refuses (KON-3603) a storage that has gone, if it would then pass for an empty one. */
    default void requirePresent() {}

    /** Returns the watch for lost commits, unless that of the store covers this storage. */
    default CommitWatch commits() {
        return CommitWatch.NONE;
    }

    boolean has(KeyFile file);

    /** Returns those of these names that have a key. */
    default List<String> existing(Collection<String> names) {
        return names.stream().filter(name -> has(KeyFile.key(name))).toList();
    }

    /** Returns a key, unless it is missing or destroyed. */
    Optional<byte[]> find(String name);

    /** Returns a key, after it has stored a fresh one if there was none; empty if it is destroyed. Of several callers, one wins. */
    Optional<byte[]> add(String name, Supplier<byte[]> fresh);

    /** Leaves a tombstone in place of a key, which need not exist. Idempotent. */
    void destroy(String name);

    /**
     * Deletes keys that encrypt nothing, and leaves no tombstone. Tombstones and links stay. Idempotent. The default keeps the keys, which
     * only costs space.
     */
    default void remove(Collection<String> names) {}

    /** Records that the key of a message is to be destroyed with that of a person. Idempotent. */
    void link(String person, String message);

    List<String> linked(String person);

    /** Returns at least those of these keys that are not destroyed, or have a linked key that is not. */
    default Collection<String> undestroyed(Collection<String> names) {
        return names;
    }

    /** Returns everything of the keys whose names begin with one of {@link KeyFile#SLICES}. */
    Set<KeyFile> list(String slice);

    /** Returns the record of the store that owns these keys, if there is one. It is no key, and is not copied with them. */
    default Optional<byte[]> owner() {
        return Optional.empty();
    }

    /** Replaces the record of the owner. The storage has a {@link #root}. */
    default void replaceOwner(byte[] owner) {}

    @Override
    default void close() {}
}
