package kontor.store.place;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import kontor.files.AtomicFiles;
import kontor.files.FileLookup;
import kontor.files.PrivateFiles;

/** A place whose items are the files below a folder. Each is written and synced under another name first. */
final class FolderPlace implements Place {
    private final FolderRoot root;
    private final Path folder;

    @FunctionalInterface
    private interface Access<T> {
        T run() throws IOException;
    }

    @FunctionalInterface
    private interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    FolderPlace(Path folder) {
        this.root = new FolderRoot(folder.toAbsolutePath().normalize());
        this.folder = root.path();
    }

    private FolderPlace(FolderRoot root, Path folder) {
        this.root = root;
        this.folder = folder;
    }

    @Override
    public void put(String name, byte[] content) {
        write(name, out -> out.write(content), true);
    }

    @Override
    public void put(String name, Path content) {
        write(name, out -> Files.copy(content, out), true);
    }

    @Override
    public boolean putIfAbsent(String name, byte[] content) {
        return write(name, out -> out.write(content), false);
    }

    private boolean write(String name, Content content, boolean replaces) {
        var file = file(name);
        return access("writing " + name, () -> {
            var part = root.newPart(file);
            try {
                try (var out = Files.newOutputStream(part)) {
                    content.writeTo(out);
                }
                PrivateFiles.sync(part);
                return publish(part, file, replaces);
            } finally {
                Files.deleteIfExists(part);
            }
        });
    }

    private boolean publish(Path part, Path file, boolean replaces) throws IOException {
        root.folders().readLock().lock();
        try {
            root.makeFolder(parent(file));
            boolean isStored = true;
            if (replaces) {
                AtomicFiles.rename(part, file);
            } else {
                isStored = link(part, file);
            }
            for (var inner = file; !inner.equals(root.path()); inner = parent(inner)) {
                PrivateFiles.syncName(inner);
            }
            return isStored;
        } finally {
            root.folders().readLock().unlock();
        }
    }

    private static boolean link(Path part, Path file) throws IOException {
        try {
            try {
                Files.createLink(file, part);
            } catch (FileSystemException | UnsupportedOperationException e) {
                // The name is taken, or the file system has no hard links. A move looks first, which is not atomic.
                Files.move(part, file);
            }
            return true;
        } catch (FileAlreadyExistsException e) {
            return false;
        }
    }

    @Override
    public Optional<InputStream> open(String name) {
        var file = file(name);
        return access("reading " + name, () -> {
            root.requirePresent();
            try {
                return Optional.of(Files.newInputStream(file));
            } catch (NoSuchFileException e) {
                root.requirePresent();
                return Optional.empty();
            }
        });
    }

    @Override
    public List<Item> list(String prefix) {
        int slash = prefix.lastIndexOf('/');
        var start = slash < 0 ? folder : file(prefix.substring(0, slash));
        return access("listing", () -> {
            var listing = new Listing(prefix);
            root.requirePresent();
            // The dot follows a folder that is a symbolic link.
            Files.walkFileTree(start.resolve("."), listing);
            root.requirePresent();
            listing.items.sort(Comparator.comparing(Item::name));
            return listing.items;
        });
    }

    private final class Listing extends SimpleFileVisitor<Path> {
        private final String prefix;
        private final List<Item> items = new ArrayList<>();

        Listing(String prefix) {
            this.prefix = prefix;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            var name = nameOf(file);
            if (name.startsWith(prefix) && Names.isValid(name)) {
                items.add(new Item(name, attributes.size()));
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
            var name = nameOf(inner) + "/";
            return name.equals("/") || name.startsWith(prefix) || prefix.startsWith(name)
                    ? FileVisitResult.CONTINUE
                    : FileVisitResult.SKIP_SUBTREE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            // Only root may read the folder that a file system has at its top.
            if (failure instanceof NoSuchFileException || file.endsWith("lost+found")) {
                return FileVisitResult.CONTINUE;
            }
            throw failure;
        }

        private String nameOf(Path file) {
            return folder.relativize(file.normalize())
                    .toString()
                    .replace(file.getFileSystem().getSeparator(), "/");
        }
    }

    @Override
    public void delete(String name) {
        var file = file(name);
        access("deleting " + name, () -> {
            root.folders().writeLock().lock();
            try {
                root.requirePresent();
                root.deleteParts(file);
                Files.deleteIfExists(file);
                if (FileLookup.exists(parent(file))) {
                    PrivateFiles.syncName(file);
                    deleteEmpty(parent(file));
                }
                root.requirePresent();
                return file;
            } finally {
                root.folders().writeLock().unlock();
            }
        });
    }

    private void deleteEmpty(Path innermost) throws IOException {
        try {
            for (var inner = innermost;
                    !inner.equals(root.path()) && !Files.isSymbolicLink(inner);
                    inner = parent(inner)) {
                Files.deleteIfExists(inner);
            }
        } catch (DirectoryNotEmptyException e) {
            // It holds other items.
        }
    }

    @Override
    public Place under(String prefix) {
        return new FolderPlace(root, folder.resolve(Names.folder(prefix)));
    }

    @Override
    public String address() {
        return folder.toString();
    }

    private Path file(String name) {
        return folder.resolve(Names.checked(name));
    }

    private static Path parent(Path file) {
        return Objects.requireNonNull(file.getParent(), "an item lies below the root");
    }

    private <T> T access(String action, Access<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            throw Places.away(
                    address(),
                    action + " failed: " + e
                            + "; check that the folder is mounted, has space, and may be written by this user",
                    e);
        }
    }
}
