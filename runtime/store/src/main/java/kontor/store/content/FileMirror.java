package kontor.store.content;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import kontor.store.place.Patrol;
import kontor.store.place.Place;
import kontor.store.spi.Mirror;

/**
 * Keeps a copy of a node's files in its backup. After a start or a loss it compares both sides, and from then on it copies the content
 * that the node announces.
 */
public final class FileMirror implements Mirror {
    private final Place source;
    private final Place target;
    private final FileCopies copies;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    private final ReentrantLock flushing = new ReentrantLock();
    private final Patrol patrol = new Patrol();
    private final AtomicBoolean isDoubted = new AtomicBoolean();
    private volatile boolean isCompared;

    public FileMirror(FileSettings settings, BackedUpFiles backup) {
        this.source = settings.place();
        this.target = backup.place();
        this.copies = new FileCopies(settings.place(), backup.place(), settings.spool());
    }

    /** Announces content before its file exists: by the time that anything refers to the file, it is pending or copied. */
    public void expect(String content) {
        pending.add(content);
    }

    /** Returns when the backup has every file that existed at the call. Refused with KON-370x; the next call continues. */
    @Override
    public void flush() {
        flushing.lock();
        try {
            if (isDoubted.getAndSet(false) || !isCompared) {
                isCompared = false;
                Contents.slices()
                        .forEach(slice -> copies.lackedOf(stored(slice), slice).forEach(copies::copy));
                isCompared = true;
            }
            for (var content : List.copyOf(pending)) {
                copies.copy(content);
                pending.remove(content);
            }
        } finally {
            flushing.unlock();
        }
    }

    @Override
    public void doubt() {
        isDoubted.set(true);
    }

    @Override
    public Optional<String> findLoss() {
        if (!isCompared) {
            return Optional.empty();
        }
        var lost = patrol.nextRound().stream().flatMap(this::lost).toList();
        pending.addAll(lost);
        return lost.stream().findFirst().map(name -> target.address() + "/" + name);
    }

    private Stream<String> lost(String prefix) {
        var copied = new HashMap<>(stored(prefix));
        copied.keySet().removeIf(pending::contains);
        // Content is announced just after it is stored, and is deleted here before it is deleted in the backup.
        return copies.lackedOf(copied, prefix).stream()
                .filter(name -> !pending.contains(name) && !source.list(name).isEmpty());
    }

    private Map<String, Long> stored(String prefix) {
        var sizes = Contents.sizes(source, prefix);
        patrol.counted(prefix, sizes.size());
        return sizes;
    }
}
