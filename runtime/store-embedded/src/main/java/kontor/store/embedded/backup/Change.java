package kontor.store.embedded.backup;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One step of the tables: an entry of the log, a commit that bypassed it, or what a start migrated.
 *
 * @param position counts the changes, across restarts
 * @param time when it became durable
 * @param session the id of the log that was open; two copies of a folder reach the same position in different sessions
 * @param parent the session of the change before it
 */
record Change(long position, long time, long session, long parent, ByteBuffer statements) {
    /** The CRC-32C of the rest, the length of the statements, and the four numbers. */
    static final int HEADER = 40;

    ByteBuffer header() {
        var header = ByteBuffer.allocate(HEADER)
                .putInt(0)
                .putInt(statements.remaining())
                .putLong(position)
                .putLong(time)
                .putLong(session)
                .putLong(parent);
        var sum = new CRC32C();
        sum.update(header.array(), Integer.BYTES, HEADER - Integer.BYTES);
        sum.update(statements.duplicate());
        return header.putInt(0, (int) sum.getValue()).flip();
    }

    int size() {
        return HEADER + statements.remaining();
    }

    /** Reads the next change, or returns null and reads nothing if no intact one follows. */
    static @Nullable Change read(ByteBuffer in) {
        int at = in.position();
        int length = in.remaining() < HEADER ? -1 : in.getInt(at + 4);
        if (length < 0 || length > in.remaining() - HEADER) {
            return null;
        }
        var change = new Change(
                in.getLong(at + 8),
                in.getLong(at + 16),
                in.getLong(at + 24),
                in.getLong(at + 32),
                in.slice(at + HEADER, length));
        if (change.header().getInt(0) != in.getInt(at)) {
            return null;
        }
        in.position(at + change.size());
        return change;
    }
}
