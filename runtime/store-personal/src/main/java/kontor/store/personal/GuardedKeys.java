package kontor.store.personal;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import kontor.kernel.provision.Configured;
import kontor.store.journal.CommitWatch;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyStorage;

/** Key storage that a copy of the store may be configured with, too. Anyone may read and add keys; only the owner destroys or replaces. */
record GuardedKeys(KeyStorage storage, Runnable requireOwner) implements KeyStorage {
    /** The guarded form of a configured storage. */
    record In(Configured configured, Runnable requireOwner) implements Configured {
        @Override
        public String address() {
            return configured.address();
        }

        @Override
        public KeyStorage open(Consumer<KeyFile> creating) {
            return new GuardedKeys(configured.open(creating), requireOwner);
        }
    }

    @Override
    public void replaceRoot(byte[] root) {
        requireOwner.run();
        storage.replaceRoot(root);
    }

    // Completing an erasure that the owner has begun takes nothing from it.
    @Override
    public void destroy(String name) {
        if (!storage.has(KeyFile.tombstone(name))) {
            requireOwner.run();
        }
        storage.destroy(name);
    }

    @Override
    public void prepare() {
        storage.prepare();
    }

    @Override
    public Optional<byte[]> root() {
        return storage.root();
    }

    @Override
    public byte[] addRoot(byte[] root) {
        return storage.addRoot(root);
    }

    @Override
    public void requirePresent() {
        storage.requirePresent();
    }

    @Override
    public boolean has(KeyFile file) {
        return storage.has(file);
    }

    @Override
    public List<String> existing(Collection<String> names) {
        return storage.existing(names);
    }

    @Override
    public Optional<byte[]> find(String name) {
        return storage.find(name);
    }

    @Override
    public Optional<byte[]> add(String name, Supplier<byte[]> fresh) {
        return storage.add(name, fresh);
    }

    @Override
    public void remove(Collection<String> names) {
        requireOwner.run();
        storage.remove(names);
    }

    @Override
    public void link(String person, String message) {
        storage.link(person, message);
    }

    @Override
    public List<String> linked(String person) {
        return storage.linked(person);
    }

    @Override
    public Collection<String> undestroyed(Collection<String> names) {
        return storage.undestroyed(names);
    }

    @Override
    public Set<KeyFile> list(String slice) {
        return storage.list(slice);
    }

    @Override
    public Optional<byte[]> owner() {
        return storage.owner();
    }

    @Override
    public void replaceOwner(byte[] owner) {
        storage.replaceOwner(owner);
    }

    @Override
    public CommitWatch commits() {
        return storage.commits();
    }

    @Override
    public void close() {
        storage.close();
    }
}
