package kontor.store.personal;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kontor.files.FileLookup;
import kontor.files.PrivateFiles;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.spi.KeyFile;
import kontor.store.spi.KeyStorage;

/** Keeps each key, tombstone and link as a file, in a folder that the nodes of a cluster may share. */
final class KeyFolder implements KeyStorage {
    private static final String OWNER = "owner.json";

    private final Path folder;
    private final Path root;
    private final Consumer<KeyFile> creating;

    /** The storage in a folder. */
    record At(Path folder) implements Configured {
        @Override
        public String address() {
            return folder.toAbsolutePath().toString();
        }

        @Override
        public KeyStorage open(Consumer<KeyFile> creating) {
            return new KeyFolder(folder.toAbsolutePath(), creating);
        }
    }

    @FunctionalInterface
    private interface Reading<T> {
        T run() throws IOException;
    }

    @FunctionalInterface
    private interface Change {
        void run() throws IOException;
    }

    private KeyFolder(Path folder, Consumer<KeyFile> creating) {
        this.folder = folder;
        this.root = folder.resolve(RootKeys.FILE);
        this.creating = creating;
    }

    @Override
    public void prepare() {
        reading(() -> {
            PrivateFiles.make(folder);
            return folder;
        });
    }

    @Override
    public Optional<byte[]> root() {
        return read(root);
    }

    @Override
    public byte[] addRoot(byte[] content) {
        return reading(() -> {
            if (!FileLookup.exists(root)) {
                DurableFiles.create(root, content);
            }
            // The folder may be new, and an earlier start may have failed to sync the name of this file.
            PrivateFiles.syncName(root);
            PrivateFiles.syncPath(folder);
            return Files.readAllBytes(root);
        });
    }

    @Override
    public void replaceRoot(byte[] content) {
        change(() -> DurableFiles.replace(root, content));
    }

    @Override
    public Optional<byte[]> owner() {
        return read(folder.resolve(OWNER));
    }

    @Override
    public void replaceOwner(byte[] owner) {
        requirePresent();
        change(() -> DurableFiles.replace(folder.resolve(OWNER), owner));
    }

    // An unmounted folder looks empty: it must not be filled with new keys, nor say that a person has no links.
    @Override
    public void requirePresent() {
        if (!reading(() -> FileLookup.exists(root))) {
            throw PersonKeys.notOfStore(folder.toString(), "has no keys any more");
        }
    }

    @Override
    public boolean has(KeyFile file) {
        return reading(() -> FileLookup.exists(path(file)));
    }

    @Override
    public Optional<byte[]> find(String name) {
        // The tombstone is written first and checked last, so a key that is being wiped is not returned.
        return read(path(KeyFile.key(name))).filter(stored -> stored.length > 0 && !has(KeyFile.tombstone(name)));
    }

    @Override
    public Optional<byte[]> add(String name, Supplier<byte[]> fresh) {
        if (has(KeyFile.tombstone(name))) {
            return Optional.empty();
        }
        change(() -> ensure(KeyFile.key(name), fresh));
        var key = find(name);
        // The person may have been forgotten before the file had its name.
        if (key.isEmpty() && has(KeyFile.tombstone(name))) {
            destroy(name);
        }
        return key;
    }

    @Override
    public void destroy(String name) {
        change(() -> {
            if (!has(KeyFile.tombstone(name))) {
                create(KeyFile.tombstone(name), new byte[0]);
            }
            DurableFiles.wipe(path(KeyFile.key(name)));
        });
    }

    // Not overwritten: without a tombstone, a backup that is reading the file would take the zeros for the key.
    @Override
    public void remove(Collection<String> names) {
        change(() -> {
            var oneOfEachFolder = new HashMap<Path, Path>();
            for (var name : names) {
                var file = path(KeyFile.key(name));
                if (Files.deleteIfExists(file)) {
                    oneOfEachFolder.put(file.resolveSibling(""), file);
                }
            }
            for (var file : oneOfEachFolder.values()) {
                PrivateFiles.syncName(file);
            }
        });
    }

    @Override
    public void link(String person, String message) {
        change(() -> {
            ensure(KeyFile.link(person, message), () -> new byte[0]);
            // The person may have no key yet, and so no folder above that of the links.
            PrivateFiles.syncName(root);
        });
    }

    private void ensure(KeyFile file, Supplier<byte[]> content) throws IOException {
        if (has(file)) {
            // Another node, or an attempt that has failed, may have created the file without syncing its name.
            DurableFiles.syncName(path(file));
        } else {
            create(file, content.get());
        }
    }

    private void create(KeyFile file, byte[] content) throws IOException {
        creating.accept(file);
        DurableFiles.create(path(file), content);
    }

    @Override
    public List<String> linked(String person) {
        var messages = namesIn(KeyFile.link(person, "").path());
        if (messages.isEmpty()) {
            requirePresent();
        }
        return messages.stream().filter(Seals::isName).toList();
    }

    @Override
    public Set<KeyFile> list(String slice) {
        var files = new HashSet<KeyFile>();
        KeyFile.SLICES.forEach(second -> collect(slice + second, files));
        return files;
    }

    private void collect(String path, Set<KeyFile> files) {
        for (var name : namesIn(path)) {
            var inner = path + "/" + name;
            if (KeyFile.isFolderOfLinks(inner)) {
                collect(inner, files);
            }
            KeyFile.at(inner).ifPresent(files::add);
        }
    }

    private List<String> namesIn(String path) {
        return reading(() -> {
            try (var entries = Files.list(folder.resolve(path))) {
                return entries.map(entry -> entry.getFileName().toString()).toList();
            } catch (NoSuchFileException e) {
                return List.of();
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        });
    }

    private Path path(KeyFile file) {
        return folder.resolve(file.path());
    }

    private Optional<byte[]> read(Path file) {
        return reading(() -> {
            try {
                return Optional.of(Files.readAllBytes(file));
            } catch (NoSuchFileException e) {
                return Optional.empty();
            }
        });
    }

    private <T> T reading(Reading<T> reading) {
        try {
            return reading.run();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** Refused with KON-3505 if there is no space, so that the write waits for it. */
    private void change(Change change) {
        try {
            change.run();
        } catch (IOException e) {
            // Java has only the system's text for these errors.
            if (Stream.of("No space left", "quota exceeded", "File too large").anyMatch(e.toString()::contains)) {
                throw new KontorException(
                        Code.DISK_FULL,
                        "the disk of the key folder " + folder
                                + " is full; make room, and the node continues by itself. Then send the same again under the same id",
                        e);
            }
            throw unusable(e);
        }
    }

    private KontorException unusable(IOException cause) {
        return new KontorException(
                Code.KEY_FOLDER_UNUSABLE,
                "the key folder " + folder + " cannot be used: " + cause
                        + "; the node needs to read, write and make hard links there",
                cause);
    }
}
