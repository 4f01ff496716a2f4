package kontor.store.embedded.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Reads the changes of a {@link Spool} in order, on one thread. */
final class SpoolReader {
    private final Spool spool;
    // The last read ended after this change, at this offset of this file.
    private long position = -1;
    private long file = -1;
    private long offset;

    /** Consecutive changes as they are stored, and the last of them. */
    record Batch(ByteBuffer content, Change last) {}

    SpoolReader(Spool spool) {
        this.spool = spool;
    }

    /** Returns whether the store has passed through the end of a backup, and the spool begins no later. */
    boolean continues(Head.End end) throws IOException {
        var tip = spool.tip();
        return tip.position() == end.position()
                ? tip.session() == end.session()
                : tip.position() > end.position() && after(end, end.position() + 1, 1) != null;
    }

    /** Returns changes after an end, up to a position and about a size. Returns null if the spool lacks the next one. */
    @Nullable
    Batch after(Head.End end, long until, int maxBytes) throws IOException {
        var content = new ByteArrayOutputStream();
        Change last = null;
        long session = end.session();
        long reached = end.position();
        while (reached < until && content.size() < maxBytes) {
            long before = reached;
            var in = rest(reached);
            for (var change = Change.read(in); change != null && reached < until; change = Change.read(in)) {
                if (change.position() > reached) {
                    if (change.position() != reached + 1 || change.parent() != session) {
                        break;
                    }
                    content.write(in.array(), in.arrayOffset() + in.position() - change.size(), change.size());
                    last = change;
                    session = change.session();
                    reached++;
                }
                offset += change.size();
                position = change.position();
            }
            if (reached == before) {
                break;
            }
        }
        return last == null ? null : new Batch(ByteBuffer.wrap(content.toByteArray()), last);
    }

    /** Returns the bytes of the file that should hold the change after a position, without those that are known to come before it. */
    private ByteBuffer rest(long after) throws IOException {
        var found = spool.fileOf(after + 1);
        if (found == null) {
            return ByteBuffer.allocate(0);
        }
        if (found.getKey() != file || position > after) {
            file = found.getKey();
            position = -1;
            offset = 0;
        }
        try {
            return spool.read(file, offset, found.getValue());
        } catch (NoSuchFileException e) {
            return ByteBuffer.allocate(0);
        }
    }
}
