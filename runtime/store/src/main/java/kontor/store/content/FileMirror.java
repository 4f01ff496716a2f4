package kontor.store.content;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps a copy of a node's files in its backup. After a start it compares both sides, and from then on it copies the content that the node
 * announces.
 */
public final class FileMirror {
    private final FileCopies copies;
    private final Set<String> pending = ConcurrentHashMap.newKeySet();
    private final ReentrantLock flushing = new ReentrantLock();
    private boolean isCompared;

    public FileMirror(FileSettings settings, BackedUpFiles backup) {
        this.copies = new FileCopies(settings.place(), backup.place(), settings.spool());
    }

    /** Announces content before its file exists: by the time that anything refers to the file, it is pending or copied. */
    public void expect(String content) {
        pending.add(content);
    }

    /** Returns when the backup has every file that existed at the call. Refused with KON-370x; the next call continues. */
    public void flush() {
        flushing.lock();
        try {
            if (!isCompared) {
                copies.copyMissing();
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
}
