package kontor.node.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;

/**
 * Detects changed files by polling. A scan of names, sizes and times takes less than a millisecond, catches every way
 * in which editors save, and works without change notifications (network folders, containers).
 */
final class WatchedFiles {
    /** A write is considered finished when two scans this far apart agree. */
    private static final Duration SETTLING = Duration.ofMillis(40);

    private static final int MAX_SCANS = 50;

    private final List<Path> roots;
    private Map<Path, Stamp> stamps;
    private final Map<Path, String> contents = new HashMap<>();

    private record Stamp(long size, FileTime modified) {}

    /** Watches files and, recursively, folders. They need not exist yet. */
    WatchedFiles(List<Path> roots) {
        this.roots = List.copyOf(roots);
        this.stamps = scan();
        stamps.keySet().forEach(file -> contents.put(file, digest(file)));
    }

    /** Returns the files that were changed, added or deleted since the last call. */
    SortedSet<Path> changes() {
        var now = scan();
        if (now.equals(stamps)) {
            return new TreeSet<>();
        }
        now = settled(now);
        var touched = new TreeSet<Path>();
        for (var file : union(stamps, now)) {
            if (!Objects.equals(stamps.get(file), now.get(file))) {
                touched.add(file);
            }
        }
        stamps = now;
        touched.removeIf(file -> !hasOtherContent(file));
        return touched;
    }

    private Map<Path, Stamp> settled(Map<Path, Stamp> first) {
        var before = first;
        for (int i = 0; i < MAX_SCANS; i++) {
            LockSupport.parkNanos(SETTLING.toNanos());
            var now = scan();
            if (now.equals(before)) {
                return now;
            }
            before = now;
        }
        return before;
    }

    private static SortedSet<Path> union(Map<Path, Stamp> one, Map<Path, Stamp> other) {
        var all = new TreeSet<>(one.keySet());
        all.addAll(other.keySet());
        return all;
    }

    private boolean hasOtherContent(Path file) {
        if (!stamps.containsKey(file)) {
            return contents.remove(file) != null;
        }
        var digest = digest(file);
        return !digest.equals(contents.put(file, digest));
    }

    private static String digest(Path file) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file)));
        } catch (IOException e) {
            // Deleted or locked since the scan; the next scan picks it up.
            return "";
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private Map<Path, Stamp> scan() {
        var found = new HashMap<Path, Stamp>();
        for (var root : roots) {
            try {
                if (Files.exists(root)) {
                    Files.walkFileTree(root, new Visitor(found));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return found;
    }

    /** Returns whether this is an editor's own file: a swap file, a backup, or a file about to be renamed. */
    private static boolean isEditorFile(String name) {
        return name.startsWith(".")
                || name.startsWith("#")
                || name.endsWith("~")
                || name.endsWith(".swp")
                || name.endsWith(".tmp")
                || name.equals("4913");
    }

    private static final class Visitor extends SimpleFileVisitor<Path> {
        private final Map<Path, Stamp> found;

        Visitor(Map<Path, Stamp> found) {
            this.found = found;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (!isEditorFile(file.getFileName().toString())) {
                found.put(file, new Stamp(attributes.size(), attributes.lastModifiedTime()));
            }
            return FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) {
            return FileVisitResult.CONTINUE;
        }
    }
}
