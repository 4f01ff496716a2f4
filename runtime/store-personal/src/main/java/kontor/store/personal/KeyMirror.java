package kontor.store.personal;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import kontor.sdk.KontorException;
import kontor.sdk.spi.Code;
import kontor.store.journal.JournalStore;
import kontor.store.personal.KeyFile.Kind;
import kontor.store.place.Place;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the key folder in a backup, one for all moments and timelines, so that forgetting reaches them all. The folder itself is
 * the record of the work: after a start the mirror compares both sides, and from then on it copies the files that the node announces.
 */
public final class KeyMirror implements AutoCloseable {
    /** The meaning of a backup without a master key. */
    public static final String UNPROTECTED =
            "the backup has the persons' keys without a master key, so anyone who can read the backup"
                    + " can read the personal data in it, and a copy of the backup keeps a forgotten person";

    private static final Logger LOG = LoggerFactory.getLogger(KeyMirror.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final int MAX_PENDING = 100_000;

    private final PersonalSettings settings;
    private final BackedUpKeys backup;
    private final Set<KeyFile> pending = ConcurrentHashMap.newKeySet();
    private final ReentrantLock flushing = new ReentrantLock();
    private volatile byte @Nullable [] copiedRoot;
    private volatile boolean hasSeenFolder;
    private boolean isCompared;
    private boolean isFailing;
    private @Nullable ScheduledExecutorService timer;

    /** Creates the mirror in the top place of a backup, and touches neither side. */
    public KeyMirror(PersonalSettings settings, Place place) {
        this.settings = settings;
        this.backup = new BackedUpKeys(place);
    }

    /** Announces a file before it is created: by the time that anything depends on the file, it is pending or copied. */
    void expect(KeyFile file) {
        pending.add(file);
    }

    /**
     * Returns when the backup has every key, link and tombstone that existed at the call. Does nothing without a key folder. Refused with
     * KON-370x or KON-3603; the next call continues.
     */
    public void flush() {
        flushing.lock();
        try {
            if (copyRoot()) {
                copyTombstones();
                BackedUpKeys.forEach(pending, this::copyPending);
                if (!isCompared) {
                    BackedUpKeys.SLICES.forEach(this::compare);
                    isCompared = true;
                }
            }
        } catch (KontorException e) {
            if (pending.size() > MAX_PENDING) {
                isCompared = false;
                pending.removeIf(file -> file.kind() != Kind.TOMBSTONE && Files.exists(folder().resolve(file.path())));
            }
            throw e;
        } finally {
            flushing.unlock();
        }
    }

    /** Like {@link #flush}, for a command: refused with KON-3603 or KON-3608 unless the folder is that of this store. */
    public void flushFor(JournalStore store) {
        try (var keys = new KeyCache(settings, store.plain(), false, false, null)) {
            if (keys.registry().folder() != null) {
                keys.folder();
                flush();
            }
        }
    }

    /** Flushes every second until the mirror is closed, for a node that ships nothing else. */
    public synchronized void keepUp() {
        timer = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("personal-keys-backup").factory());
        var _ = timer.scheduleWithFixedDelay(this::tryToFlush, 0, 1, TimeUnit.SECONDS);
    }

    private void tryToFlush() {
        try {
            flush();
            isFailing = false;
        } catch (RuntimeException e) {
            if (!isFailing) {
                LOG.warn(
                        "the persons' keys and their erasures do not reach the backup; this is retried: {}",
                        e.toString());
            }
            isFailing = true;
        }
    }

    /** Waits until a destroyed key and those of its messages are gone from the backup, but not for long: a later flush catches up. */
    void awaitForgetting(String name) {
        // The tombstone may be that of an earlier attempt.
        expect(KeyFile.tombstone(name));
        try {
            CompletableFuture.runAsync(
                            () -> {
                                if (copyRoot()) {
                                    copyTombstones();
                                }
                            },
                            Blocking.THREADS)
                    .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            LOG.warn(
                    "{} a person is forgotten, but their key stays in {} until that can be reached: {}",
                    Code.FORGETTING_NOT_IN_BACKUP,
                    backup.address(),
                    String.valueOf(e.getCause()));
        }
    }

    // Returns false if there has never been a key folder.
    private boolean copyRoot() {
        var bytes = settings.keys() == null ? null : read(RootKeys.FILE).orElse(null);
        if (bytes == null && !hasSeenFolder) {
            return false;
        }
        if (bytes != null && Arrays.equals(bytes, copiedRoot)) {
            return true;
        }
        if (bytes == null || !(BackedUpKeys.parsed(bytes) instanceof ObjectNode root) || !root.has("id")) {
            throw unusable(new IOException(RootKeys.FILE + " is missing or damaged"));
        }
        if (!hasSeenFolder && settings.masterKeys().isEmpty()) {
            LOG.warn("{} {}; set KONTOR_PERSONAL_MASTER_KEY", Code.BACKUP_KEYS_UNPROTECTED, UNPROTECTED);
        }
        hasSeenFolder = true;
        backup.putRoot(root);
        copiedRoot = bytes;
        return true;
    }

    private void copyTombstones() {
        BackedUpKeys.forEach(
                pending.stream().filter(file -> file.kind() == Kind.TOMBSTONE).toList(), this::copyPending);
    }

    private void copyPending(KeyFile file) {
        if (copy(file)) {
            pending.remove(file);
        }
    }

    // Returns false if the file does not exist yet.
    private boolean copy(KeyFile file) {
        var content = read(file.path());
        // The tombstone is checked after the read, so no half-wiped key is copied, and after the write, which
        // forgetting may have overtaken.
        if (content.isPresent() && !isDestroyed(file)) {
            backup.put(file, content.get());
        }
        if (isDestroyed(file)) {
            backup.destroy(file.name());
            return true;
        }
        return content.isPresent();
    }

    private boolean isDestroyed(KeyFile file) {
        return file.kind() != Kind.LINK
                && read(KeyFile.tombstone(file.name()).path()).isPresent();
    }

    private void compare(String slice) {
        var there = backup.list(slice);
        var here = list(slice);
        BackedUpKeys.forEach(
                there.stream().filter(file -> isKeyOfForgotten(file, there)).toList(),
                file -> backup.destroy(file.name()));
        here.removeIf(file -> there.contains(file) || isKeyOfForgotten(file, there));
        BackedUpKeys.forEach(here, this::copy);
    }

    private static boolean isKeyOfForgotten(KeyFile file, Set<KeyFile> all) {
        return file.kind() == Kind.KEY && all.contains(KeyFile.tombstone(file.name()));
    }

    private Set<KeyFile> list(String slice) {
        var files = new HashSet<KeyFile>();
        for (var second : BackedUpKeys.SLICES) {
            collect(slice + second, files);
        }
        // A folder that was unmounted meanwhile has looked empty.
        copyRoot();
        return files;
    }

    private void collect(String path, Set<KeyFile> files) {
        try (var entries = Files.list(folder().resolve(path))) {
            entries.map(entry -> path + "/" + entry.getFileName()).forEach(inner -> {
                if (KeyFile.isFolderOfLinks(inner)) {
                    collect(inner, files);
                }
                KeyFile.at(inner).ifPresent(files::add);
            });
        } catch (NoSuchFileException e) {
            // No name begins with these characters.
        } catch (IOException | UncheckedIOException e) {
            throw unusable(e);
        }
    }

    private Optional<byte[]> read(String path) {
        try {
            return Optional.of(Files.readAllBytes(folder().resolve(path)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    private Path folder() {
        return Objects.requireNonNull(settings.keys(), "a key folder is configured");
    }

    private KontorException unusable(Exception cause) {
        return new KontorException(
                Code.KEY_FOLDER_UNUSABLE,
                "the key folder " + folder() + " cannot be read for the backup: " + cause,
                cause);
    }

    @Override
    public synchronized void close() {
        if (timer != null) {
            timer.shutdownNow();
        }
    }
}
